namespace Praetor.RestClient;

/// <summary>
/// Finds a program as a shell does. .NET would first search the working directory, to which other users may be able to
/// write.
/// </summary>
public static class ProgramPath
{
    private const UnixFileMode Executable =
        UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    /// <summary>
    /// The name itself if it is a path, else the first program of that name in <c>PATH</c>; null if there is none.
    /// </summary>
    public static string? Of(string name)
    {
        if (OperatingSystem.IsWindows())
        {
            return name;
        }

        if (name.Contains('/', StringComparison.Ordinal))
        {
            return Path.Combine(Environment.CurrentDirectory, name);
        }

        return Environment
            .GetEnvironmentVariable("PATH")
            ?.Split(':')
            .Where(Path.IsPathRooted)
            .Select(directory => Path.Combine(directory, name))
            .FirstOrDefault(IsProgram);
    }

    private static bool IsProgram(string path) =>
        File.Exists(path) && (OperatingSystem.IsWindows() || (File.GetUnixFileMode(path) & Executable) != 0);
}
