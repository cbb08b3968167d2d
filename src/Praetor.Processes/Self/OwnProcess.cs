using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Unicode;

namespace Praetor.Processes.Self;

/// <summary>The executable, the arguments and the environment with which this process was started.</summary>
public static partial class OwnProcess
{
    // .NET replaces bytes that are not UTF-8 with this character.
    private const char Replacement = '\uFFFD';

    /// <summary>
    /// Returns the program's name, without its directory and extension. If the process was started through a link, this
    /// is the link's name.
    /// </summary>
    public static string ReadName() =>
        Path.GetFileNameWithoutExtension(
            // Unless it is compiled ahead of time, .NET replaces the first argument by the path of the assembly.
            ReadList("cmdline") is [var first, ..]
                ? Encoding.UTF8.GetString(first)
                : Environment.GetCommandLineArgs()[0]
        );

    /// <summary>Builds a command line for this executable, even if it runs as <c>dotnet praetor.dll</c>.</summary>
    public static string[] BuildCommandLine(params string[] arguments) =>
        (Environment.ProcessPath ?? "praetor") is var path && Path.GetFileNameWithoutExtension(path) == "dotnet"
            ? [path, Environment.GetCommandLineArgs()[0], .. arguments]
            : [path, .. arguments];

    /// <summary>Returns the index of the first argument that .NET has changed because it is not UTF-8, or -1.</summary>
    public static int FindChangedArgument(string[] arguments)
    {
        if (OperatingSystem.IsWindows())
        {
            return -1;
        }

        // Only Linux shows whether the user has typed the replacement character itself.
        var original = ReadList("cmdline");
        return original.Count > arguments.Length
            ? original[^arguments.Length..].FindIndex(static bytes => !Utf8.IsValid(bytes))
            : Array.FindIndex(arguments, static text => text.Contains(Replacement, StringComparison.Ordinal));
    }

    /// <summary>Terminates this process at once, as SIGKILL does.</summary>
    public static void Kill()
    {
        using var own = Process.GetCurrentProcess();
        own.Kill();
    }

    /// <summary>Exits without running or allocating anything. Not available on Windows.</summary>
    public static void ExitAtOnce(int code) => Exit(code);

    /// <summary>Encodes <c>NAME=VALUE</c> for a child. On Linux, an inherited value keeps its original bytes.</summary>
    internal static byte[] EncodeVariable(string name, string? value)
    {
        var encoded = Encoding.UTF8.GetBytes($"{name}={value}");
        if (!value.AsSpan().Contains(Replacement) || value != Environment.GetEnvironmentVariable(name))
        {
            return encoded;
        }

        var prefix = Encoding.UTF8.GetBytes($"{name}=");
        return ReadList("environ").Find(original => original.StartsWith(prefix)) ?? encoded;
    }

    private static List<byte[]> ReadList(string name)
    {
        List<byte[]> list = [];
        var rest = KernelFile.ReadBytes($"/proc/self/{name}").AsSpan();
        while (rest.IndexOf((byte)0) is >= 0 and var end)
        {
            list.Add(rest[..end].ToArray());
            rest = rest[(end + 1)..];
        }

        return list;
    }

    [LibraryImport("libc", EntryPoint = "_exit")]
    private static partial void Exit(int code);
}
