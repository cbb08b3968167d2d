using System.Collections.Concurrent;
using System.Diagnostics;
using Praetor.Cli.Running;
using Praetor.Processes.Children;
using Praetor.Processes.Self;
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
    private readonly string[] _arguments;
    private readonly ChildProcess _process;
    private readonly Task _reading;

    public ChildProgram(params string[] arguments)
    {
        _arguments = arguments;
        _process = ChildProcess.Start(
            new(OwnProcess.BuildCommandLine(arguments))
            {
                Output = ChildOutput.Merged,
                EditEnvironment = EditEnvironment,
            }
        );
        _reading = Task.WhenAll(KeepLinesAsync(_process.Output), KeepLinesAsync(_process.Error));
    }

    private static void EditEnvironment(IDictionary<string, string?> variables)
    {
        // Remove the user's CONSUL_ variables, because they may point to another cluster.
        variables
            .Keys.Where(static name => name.StartsWith("CONSUL_", StringComparison.Ordinal))
            .ToList()
            .ForEach(name => variables.Remove(name));
        // A killed runtime would leave its debugger sockets in the temporary directory.
        variables["DOTNET_EnableDiagnostics"] = "0";
        variables[ChildVariable] = "1";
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
            using var input = StandardStreams.OpenInput();
            input.CopyTo(Stream.Null);
            OwnProcess.Kill();
        }
    }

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
    public string? Fault() =>
        _process.HasExited && _reading.IsCompleted
            ? $"`{string.Join(' ', _arguments)}` has ended:\n{string.Join('\n', _lines)}"
            : null;

    public void Dispose()
    {
        // The child belongs to this user, so it can be killed.
        _ = _process.TryKill();
        _process.WaitForExit();
        _process.Dispose();
    }

    private async Task KeepLinesAsync(Stream output)
    {
        try
        {
            using var reader = ChildText.Open(output);
            while (await reader.ReadLineAsync(CancellationToken.None) is { } line)
            {
                _lines.Enqueue(line);
                if (_lines.Count > LinesMax)
                {
                    _lines.TryDequeue(out _);
                }
            }
        }
        catch (Exception failure) when (failure is IOException or ObjectDisposedException)
        {
            // Dispose has closed the pipe, so the remaining lines are not needed.
        }
    }
}
