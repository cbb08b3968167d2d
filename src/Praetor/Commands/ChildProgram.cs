using System.Collections.Concurrent;
using System.Diagnostics;
using System.Runtime.InteropServices;
using Praetor.Cli.Running;
using Praetor.RestClient;

namespace Praetor.Commands;

/// <summary>
/// Runs another command of this executable as a child process, and kills it on disposal. The child's output is shown
/// only if it fails.
/// </summary>
internal sealed class ChildProgram : IDisposable
{
    private const int LinesMax = 15;
    private const string ChildVariable = "PRAETOR_ENDS_WITH_PARENT";

    // Enough for a debug build on a busy machine.
    private static readonly TimeSpan WaitMax = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private readonly ConcurrentQueue<string> _lines = new();
    private readonly Process _process;

    public ChildProgram(params string[] arguments)
    {
        var line = LineOf(arguments);
        _process = new Process
        {
            StartInfo = new(line[0], line[1..])
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            },
        };
        // Remove the user's CONSUL_ variables, because they may point to another cluster.
        var variables = _process.StartInfo.Environment;
        variables
            .Keys.Where(static name => name.StartsWith("CONSUL_", StringComparison.Ordinal))
            .ToList()
            .ForEach(name => variables.Remove(name));
        // A killed runtime would leave its debugger sockets in the temporary directory.
        variables["DOTNET_EnableDiagnostics"] = "0";
        variables[ChildVariable] = "1";
        _process.OutputDataReceived += Keep;
        _process.ErrorDataReceived += Keep;
        _process.Start();
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    /// <summary>
    /// Makes a child process exit when its parent is killed. The child detects this by the closing of its standard
    /// input.
    /// </summary>
    public static void EndWithParent()
    {
        if (Environment.GetEnvironmentVariable(ChildVariable) is not null)
        {
            // Remove the variable, so that check scripts and watch handlers do not inherit it.
            Environment.SetEnvironmentVariable(ChildVariable, null);
            new Thread(WaitForParent) { Name = "parent", IsBackground = true }.Start();
        }

        static void WaitForParent()
        {
            using var input = Console.OpenStandardInput();
            using var own = Process.GetCurrentProcess();
            input.CopyTo(Stream.Null);
            own.Kill();
        }
    }

    /// <summary>
    /// Cancels the source on SIGHUP until the result is disposed, so that a parent can clean up when its terminal is
    /// closed.
    /// </summary>
    public static IDisposable CancelAtHangUp(CancellationTokenSource stopping) =>
        PosixSignalRegistration.Create(
            PosixSignal.SIGHUP,
            signal =>
            {
                signal.Cancel = true;
                stopping.Cancel();
            }
        );

    /// <summary>Builds the command line for a child, even if this process runs as <c>dotnet praetor.dll</c>.</summary>
    public static string[] LineOf(params string[] arguments) =>
        (Environment.ProcessPath ?? "praetor") is var path && Path.GetFileNameWithoutExtension(path) == "dotnet"
            ? [path, Environment.GetCommandLineArgs()[0], .. arguments]
            : [path, .. arguments];

    /// <summary>Retries a request to starting agents until it succeeds.</summary>
    /// <exception cref="CommandException">An agent has exited, or the timeout has expired.</exception>
    public static async Task RetryAsync(
        IReadOnlyList<ChildProgram> agents,
        Func<Task> request,
        CancellationToken cancellationToken
    )
    {
        var waited = Stopwatch.StartNew();
        while (true)
        {
            try
            {
                await request();
                return;
            }
            catch (ApiException failure)
            {
                await Task.Delay(Pause, cancellationToken);
                var fault = agents.Select(static it => it.Fault()).OfType<string>().FirstOrDefault();
                if (fault is not null || waited.Elapsed > WaitMax)
                {
                    throw new CommandException(fault ?? $"The agent did not become ready: {failure.Message}");
                }
            }
        }
    }

    /// <summary>Returns the last output lines if the process has exited, or null while it runs.</summary>
    public string? Fault()
    {
        if (!_process.HasExited)
        {
            return null;
        }

        // Wait for the remaining output.
        _process.WaitForExit();
        return $"`{string.Join(' ', _process.StartInfo.ArgumentList)}` has ended:\n{string.Join('\n', _lines)}";
    }

    public void Dispose()
    {
        _process.Kill();
        _process.WaitForExit();
        _process.Dispose();
    }

    private void Keep(object sender, DataReceivedEventArgs line)
    {
        if (line.Data is { } text)
        {
            _lines.Enqueue(text);
        }

        if (_lines.Count > LinesMax)
        {
            _lines.TryDequeue(out _);
        }
    }
}
