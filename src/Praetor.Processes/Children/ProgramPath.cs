using System.Runtime.InteropServices;
using Praetor.Foundation.Text;

namespace Praetor.Processes.Children;

/// <summary>
/// Finds a program in the absolute directories of <c>PATH</c>. .NET would first search the executable's directory and
/// the working directory, to which other users may be able to write.
/// </summary>
internal static partial class ProgramPath
{
    // The values of F_OK, X_OK, ENOENT and EACCES.
    private const int Exists = 0;
    private const int Executable = 1;
    private const int NotFound = 2;
    private const int Denied = 13;

    /// <summary>Returns the path of the program, which is relative only if the name is a relative path.</summary>
    /// <exception cref="ChildStartException">There is no such program that this user may execute.</exception>
    public static string Find(string name) => Find(name, Environment.GetEnvironmentVariable("PATH") ?? "");

    internal static string Find(string name, string directories)
    {
        if (name.Length == 0)
        {
            throw new ChildStartException("exec: no command");
        }

        if (Path.GetFileName(name) != name)
        {
            return FindFile(name) ?? throw new ChildStartException(name, Examine(name));
        }

        return directories
                .Split(Path.PathSeparator)
                .Select(static directory => OperatingSystem.IsWindows() ? directory.Trim('"') : directory)
                .Where(Path.IsPathFullyQualified)
                .Select(directory => FindFile(Path.Combine(directory, name)))
                .FirstOrDefault(static path => path is not null)
            ?? throw new ChildStartException($"exec: {GoQuote.Quote(name)}: executable file not found in $PATH");
    }

    private static string? FindFile(string path)
    {
        string[] extensions = OperatingSystem.IsWindows() ? ["", ".com", ".exe", ".bat", ".cmd"] : [""];
        return extensions.Select(extension => path + extension).FirstOrDefault(static file => Examine(file) == 0);
    }

    /// <summary>Returns the number of the error that executing the file would cause, or 0.</summary>
    private static int Examine(string path)
    {
        if (OperatingSystem.IsWindows())
        {
            return Path.HasExtension(path) && File.Exists(path) ? 0 : NotFound;
        }

        if (Access(path, Executable) != 0)
        {
            return Marshal.GetLastPInvokeError();
        }

        var isDirectory = Access(path + "/.", Exists) == 0;
        return isDirectory ? Denied : 0;
    }

    [LibraryImport("libc", EntryPoint = "access", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Access(string path, int mode);
}
