using System.Collections;
using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using Praetor.Processes.Self;

namespace Praetor.Processes.Children;

/// <summary>
/// Does on Unix what .NET cannot do between fork and exec. The child starts as a copy of this executable, sets its
/// process group, outputs and limit of open files, and then replaces itself with the program.
/// </summary>
/// <remarks>
/// The request is in numbered environment variables, with one character for each byte. The program's own variables
/// therefore cannot affect the launcher's runtime, and need not be UTF-8. On macOS, an agent starts the launcher of the
/// version that is installed now, so this format must not change. In the native executable, launcher.c reads the same
/// request between fork and exec, and the child runs this class only if that has failed.
/// </remarks>
public static partial class Launcher
{
    private const string Program = "PRAETOR_LAUNCH";
    private const string Word = "PRAETOR_LAUNCH_WORD_";
    private const string Variable = "PRAETOR_LAUNCH_VARIABLE_";
    private const string OwnGroup = "PRAETOR_LAUNCH_GROUP";
    private const string Merged = "PRAETOR_LAUNCH_MERGED";
    private const string OpenFiles = "PRAETOR_LAUNCH_FILES";

    // Shells exit with this code if they cannot execute a program.
    private const int NotExecuted = 126;

    /// <summary>Whether this process runs Praetor's own executable on Unix.</summary>
    internal static bool IsInstalled { get; private set; }

    /// <summary>
    /// Lets this executable serve as the launcher. Call it first in the entry point. It does not return if this process
    /// was started as a launcher.
    /// </summary>
    public static void Install()
    {
        IsInstalled = !OperatingSystem.IsWindows();
        if (IsInstalled && Environment.GetEnvironmentVariable(Program) is { } program)
        {
            var error = Launch(program, Environment.GetEnvironmentVariables());
            using var output = StandardStreams.OpenDiagnostics();
            output.Write(Encoding.UTF8.GetBytes(new ChildStartException(program, error).Message + "\n"));
            Environment.Exit(NotExecuted);
        }
    }

    /// <summary>Returns only after a failure, with the error's number.</summary>
    private static int Launch(string program, IDictionary request)
    {
        var words = ReadList(request, Word);
        var variables = ReadList(request, Variable);
        if (request.Contains(OwnGroup) && SetGroup(0, 0) != 0)
        {
            return Marshal.GetLastPInvokeError();
        }

        if (request.Contains(Merged) && Duplicate(1, 2) < 0)
        {
            return Marshal.GetLastPInvokeError();
        }

        if (request[OpenFiles] is string limit)
        {
            OpenFileLimit.Set(ulong.Parse(limit, CultureInfo.InvariantCulture));
        }

        SignalDispositions.RestoreBrokenPipe();
        _ = Execute(program, words, variables);
        return Marshal.GetLastPInvokeError();
    }

    /// <summary>Returns C strings, followed by a null pointer. Their memory lasts as long as the launcher.</summary>
    private static nint[] ReadList(IDictionary request, string prefix)
    {
        List<nint> list = [];
        while (request[prefix + list.Count] is string text)
        {
            list.Add(GCHandle.Alloc(Encoding.Latin1.GetBytes(text + '\0'), GCHandleType.Pinned).AddrOfPinnedObject());
        }

        return [.. list, 0];
    }

    /// <summary>Starts a program through the launcher. Returns null if there is no launcher.</summary>
    /// <param name="start">The pipes, the user and the environment of the program. It is modified.</param>
    internal static Process? TryStart(ProcessStartInfo start, string program, ChildCommand command)
    {
        if (!IsInstalled)
        {
            return null;
        }

        // A native executable can run through this link even after an upgrade has replaced its file.
        var line =
            OperatingSystem.IsLinux() && !RuntimeFeature.IsDynamicCodeSupported
                ? ["/proc/self/exe"]
                : OwnProcess.BuildCommandLine();
        start.FileName = line[0];
        Array.ForEach(line[1..], start.ArgumentList.Add);
        WriteRequest(start.Environment, program, command);
        try
        {
            return Process.Start(start);
        }
        // ENOENT, E2BIG, ENOEXEC and EACCES. For example, the executable was deleted, or it runs in an emulator.
        catch (Win32Exception failure) when (failure.NativeErrorCode is 2 or 7 or 8 or 13)
        {
            return null;
        }
    }

    private static void WriteRequest(IDictionary<string, string?> environment, string program, ChildCommand command)
    {
        var variables = environment.Select(static it => OwnProcess.EncodeVariable(it.Key, it.Value)).ToList();
        environment.Clear();
        foreach (DictionaryEntry own in Environment.GetEnvironmentVariables())
        {
            // The launcher needs these variables to find its runtime.
            if (own.Key is string name && name.Split('_')[0] is "DOTNET" or "LD" or "DYLD")
            {
                environment[name] = own.Value as string;
            }
        }

        // A runtime that is replaced would leave its debugger's sockets in the temporary directory.
        environment["DOTNET_EnableDiagnostics"] = "0";
        environment[Program] = program;
        environment[OwnGroup] = command.HasOwnGroup ? "1" : null;
        environment[Merged] = command.Output == ChildOutput.Merged ? "1" : null;
        environment[OpenFiles] = OpenFileLimit.Inherited?.ToString(CultureInfo.InvariantCulture);
        WriteList(environment, Word, command.Words.Select(Encoding.UTF8.GetBytes));
        WriteList(environment, Variable, variables);
    }

    private static void WriteList(IDictionary<string, string?> environment, string prefix, IEnumerable<byte[]> list)
    {
        foreach (var (index, bytes) in list.Index())
        {
            environment[prefix + index] = Encoding.Latin1.GetString(bytes);
        }
    }

    [LibraryImport("libc", EntryPoint = "setpgid", SetLastError = true)]
    private static partial int SetGroup(int process, int group);

    [LibraryImport("libc", EntryPoint = "dup2", SetLastError = true)]
    private static partial int Duplicate(int source, int target);

    [LibraryImport("libc", EntryPoint = "execve", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Execute(string program, [In] nint[] words, [In] nint[] variables);
}
