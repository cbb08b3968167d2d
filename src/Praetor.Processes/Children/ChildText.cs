namespace Praetor.Processes.Children;

/// <summary>Reads what another program prints.</summary>
public static class ChildText
{
    /// <summary>
    /// Returns a reader that owns the pipe. It replaces invalid bytes, because a program's message must reach the user
    /// even if the program prints in another encoding.
    /// </summary>
#pragma warning disable RS0030 // The pipe is not a user's file.
    public static StreamReader Open(Stream pipe) => new(pipe);
#pragma warning restore RS0030
}
