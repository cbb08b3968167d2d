namespace Praetor.Foundation.Files;

/// <summary>Reports that a user's file was opened, but is too large or is not valid text.</summary>
/// <param name="name">The path, or <see cref="UserInput.StandardInput"/>.</param>
/// <param name="reason">The cause and the remedy.</param>
public sealed class UserInputException(string name, string reason) : IOException($"read {name}: {reason}")
{
    /// <summary>The cause and the remedy, for a message that already names the file.</summary>
    public string Reason => reason;
}
