namespace Praetor.Configuration;

/// <summary>One thing that is wrong with a configuration.</summary>
/// <param name="Text">
/// Consul's text where it has one; names the key and, for what is found while reading, the file.
/// </param>
/// <param name="Key">The path of the key it is about; empty when it is about a whole file.</param>
public sealed record ConfigProblem(string Text, string Key)
{
    /// <summary>
    /// The file and position, or the flag, that set the value last. It is empty if none did, or if the value is
    /// collected from several sources.
    /// </summary>
    public string Source { get; init; } = "";
}
