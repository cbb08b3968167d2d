using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using Praetor.Processes.Self;

namespace Praetor.Processes.Children;

/// <summary>
/// Replaces this process with another program, and passes it a secret file that other users cannot read. On Unix the
/// program is started with exec, so it receives the signals and determines the exit code. It inherits the file, which
/// has no name. On Windows the program is a child process, and the file stays in the user's temporary directory until
/// the child exits.
/// </summary>
public static partial class ProcessHandOver
{
    /// <summary>Returns only on Windows, with the program's exit code.</summary>
    /// <param name="commandOf">Returns the program and its arguments, given the file's path.</param>
    /// <param name="content">What the file holds.</param>
    /// <exception cref="ChildStartException">The program cannot be started.</exception>
    /// <exception cref="IOException">The file cannot be written.</exception>
    public static int Run(Func<string, IReadOnlyList<string>> commandOf, byte[] content)
    {
        if (OperatingSystem.IsWindows())
        {
            return RunChild(commandOf, content);
        }

        using var file = CreateInheritedFile();
        RandomAccess.Write(file, content, 0);
        var command = commandOf($"/dev/fd/{file.DangerousGetHandle()}");
        SignalDispositions.RestoreInterrupt();
        _ = Execute(ProgramPath.Find(command[0]), [.. command, null]);
        throw new ChildStartException(command[0], Marshal.GetLastPInvokeError());
    }

    private static SafeFileHandle CreateInheritedFile()
    {
        int descriptor;
        if (OperatingSystem.IsLinux())
        {
            // The file is in memory, because a container may have no writable directory.
            descriptor = CreateMemoryFile("bootstrap", flags: 0);
        }
        else
        {
            // Only its owner can open it. .NET's own descriptors are closed by exec, and a duplicate is not.
            var path = Path.GetTempFileName();
            using var named = File.OpenHandle(path, FileMode.Open, FileAccess.ReadWrite);
            File.Delete(path);
            descriptor = Duplicate((int)named.DangerousGetHandle());
        }

        return descriptor >= 0
            ? new SafeFileHandle(descriptor, ownsHandle: true)
            : throw new IOException(Marshal.GetLastPInvokeErrorMessage());
    }

    private static int RunChild(Func<string, IReadOnlyList<string>> commandOf, byte[] content)
    {
        var directory = Directory.CreateTempSubdirectory("praetor-");
        try
        {
            var path = Path.Combine(directory.FullName, "bootstrap.json");
            File.WriteAllBytes(path, content);
            var command = commandOf(path);

            // The console sends Ctrl-C to the child too. This process stays, to delete the file and to pass the exit
            // code on.
            using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, static it => it.Cancel = true);
            using var child = ChildProcess.Start(new(command) { SharesInput = true });
            child.WaitForExit();
            return child.ExitCode;
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    [LibraryImport("libc", EntryPoint = "execv", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Execute(string program, [In] string?[] arguments);

    [LibraryImport(
        "libc",
        EntryPoint = "memfd_create",
        SetLastError = true,
        StringMarshalling = StringMarshalling.Utf8
    )]
    private static partial int CreateMemoryFile(string name, uint flags);

    [LibraryImport("libc", EntryPoint = "dup", SetLastError = true)]
    private static partial int Duplicate(int descriptor);
}
