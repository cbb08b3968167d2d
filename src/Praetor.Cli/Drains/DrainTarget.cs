using System.Net;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Model.AgentCommands;
using Praetor.Model.Diagnosis;
using Praetor.Model.Drains;
using Praetor.RestClient;
using Praetor.RestClient.Drains;

namespace Praetor.Cli.Drains;

/// <summary>The instance or node of one run of <c>drain</c>, with the run's requests, deadline and output.</summary>
/// <param name="serviceId">Empty for the node.</param>
internal sealed class DrainTarget(
    ApiClient client,
    CommandContext context,
    string serviceId,
    GoDuration timeout,
    CancellationToken cancellationToken
)
{
    // A request may outlast the deadline by this time, because the last steps confirm or undo the drain. It is longer
    // than the default timeout of a check, and than an agent's wait for a leader.
    private static readonly TimeSpan GraceTime = TimeSpan.FromSeconds(15);

    private readonly DrainApi _api = new(client.Transport);
    private readonly long _began = context.Clock.GetTimestamp();
    private string _lastReport = "";

    public string ServiceId => serviceId;

    /// <summary>The target as the subject of a sentence.</summary>
    public string Subject => serviceId.Length > 0 ? $"The instance {serviceId}" : "The node";

    /// <summary>The flag that selects the target in another command, with a space before it.</summary>
    public string Flag => serviceId.Length > 0 ? $" -service {ShellWord.Quote(serviceId)}" : "";

    public TimeProvider Clock => context.Clock;

    public GoDuration Timeout => timeout;

    public bool IsOverdue => Remaining <= TimeSpan.Zero;

    private TimeSpan Remaining => timeout.ToTimeout() - Clock.GetElapsedTime(_began);

    public async Task<DrainState> ReadAsync()
    {
        try
        {
            return await SendAsync(ended => _api.ReadAsync(serviceId, ended));
        }
        catch (ApiException missing) when (missing.Status == HttpStatusCode.NotFound)
        {
            throw new CommandException(
                "The agent cannot drain, because it runs Praetor 1.0 or Consul. Upgrade the agent, or use `praetor maint`."
            );
        }
    }

    /// <inheritdoc cref="DrainApi.SubmitAsync"/>
    public Task<string?> SubmitAsync(AgentCommand drain) => SendAsync(ended => _api.SubmitAsync(drain, ended));

    /// <inheritdoc cref="DrainApi.RunChecksAsync"/>
    public Task<IReadOnlyList<FailingCheck>> RunChecksAsync() =>
        SendAsync(ended => _api.RunChecksAsync(serviceId, ended));

    /// <summary>Ends the maintenance mode at the agent, which needs no server.</summary>
    public Task EndMaintenanceAsync() =>
        SendAsync(async ended =>
        {
            await (
                serviceId.Length > 0
                    ? client.Agent.SetServiceMaintenanceAsync(serviceId, enable: false, "", ended)
                    : client.Agent.SetNodeMaintenanceAsync(enable: false, "", ended)
            );
            return true;
        });

    public Task PauseAsync(TimeSpan pause) => Task.Delay(pause, Clock, cancellationToken);

    /// <summary>Prints a line at once, unless it repeats the previous line. A closed output does not stop the drain.</summary>
    public void Report(string line)
    {
        if (line != _lastReport)
        {
            context.Output.Log(Columns.Printable(line));
            _lastReport = line;
        }
    }

    /// <returns>The exit code.</returns>
    public int Print(CommandOutcome outcome) => outcome.Print(context);

    public void Warn(string line) => context.Error.WriteFailure(Columns.Printable(line));

    private async Task<T> SendAsync<T>(Func<CancellationToken, Task<T>> send)
    {
        var limit = Remaining > GraceTime ? Remaining : GraceTime;
        using var deadline = new ResettableTimeout(limit, Clock, cancellationToken);
        try
        {
            return await send(deadline.Token);
        }
        catch (OperationCanceledException) when (deadline.IsOver)
        {
            throw new ApiException($"the agent has not responded within the timeout of {timeout}");
        }
    }
}
