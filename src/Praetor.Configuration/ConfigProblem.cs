namespace Praetor.Configuration;

/// <summary>One error in a configuration.</summary>
/// <param name="Text">
/// The message, which matches Consul's if there is one. It names the key, and for read errors also the file.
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
