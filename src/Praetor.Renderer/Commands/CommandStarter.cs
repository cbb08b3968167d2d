using Praetor.Foundation.Text;
using Praetor.Processes.Children;
using Praetor.Processes.Self;

namespace Praetor.Renderer.Commands;

/// <summary>Starts the operator's commands. They share the input and the outputs of this process.</summary>
/// <param name="exported">See <see cref="ExportedVariables"/>.</param>
/// <param name="time">For the timeouts.</param>
internal sealed class CommandStarter(IReadOnlyDictionary<string, string> exported, TimeProvider time)
{
    /// <summary>Starts a program by its path, or from <c>PATH</c>.</summary>
    /// <exception cref="RendererException">There is no such program, or it cannot be executed.</exception>
    public ChildProcess Start(CommandSettings command)
    {
        try
        {
            // Unlike Consul, consul-template ignores SHELL.
            return ChildProcess.Start(
                ChildCommand.Create(command.Words, command.UsesShell, ChildCommand.PosixShell) with
                {
                    SharesInput = true,
                    // In its own group, a command would be suspended at a password prompt, and would miss Ctrl-C.
                    HasOwnGroup = command.UsesShell && !StandardStreams.IsInputTerminal,
                    EditEnvironment = variables => command.Apply(variables, exported),
                }
            );
        }
        catch (ChildStartException failure)
        {
            throw new RendererException(failure.Message);
        }
    }

    /// <summary>
    /// Runs a command and waits for it to exit. A command without a timeout is only started. Returns an error message,
    /// or null.
    /// </summary>
    public async Task<string?> RunAsync(CommandSettings command)
    {
        try
        {
            using var process = Start(command);
            if (command.Timeout == TimeSpan.Zero)
            {
                return null;
            }

            if (!await EndsInTimeAsync(process, command.Timeout))
            {
                return OverdueText(command);
            }

            if (process.ExitCode == 0)
            {
                return null;
            }

            return $"command exited with a non-zero exit status ({process.ExitCode})";
        }
        catch (RendererException failure)
        {
            return failure.Message;
        }
    }

    /// <summary>
    /// Waits for a process. If it exceeds the timeout (zero: none), it is killed with its descendants, and the result
    /// is false.
    /// </summary>
    public async Task<bool> EndsInTimeAsync(ChildProcess process, TimeSpan timeout)
    {
        try
        {
            await process.CompleteAsync(
                process
                    .RunAsync(input: default, CancellationToken.None)
                    .WaitAsync(timeout > TimeSpan.Zero ? timeout : Timeout.InfiniteTimeSpan, time)
            );
            return true;
        }
        catch (TimeoutException)
        {
            return false;
        }
    }

    public static string OverdueText(CommandSettings command) =>
        $"command did not exit within time limit (\"{GoDuration.From(command.Timeout)}\")";
}
