using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Agent.AntiEntropy;
using Praetor.Agent.Registration;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Model.AgentCommands;
using Praetor.Model.Services;

namespace Praetor.Agent.AgentCommands;

/// <summary>
/// Fetches the commands for this agent from the leader, and executes them one after another. The leader has already
/// checked the permissions of the clients that submitted the commands.
/// </summary>
internal sealed partial class AgentCommandLoop(
    LocalAgent agent,
    Func<SyncTokens> tokens,
    TimeProvider time,
    ILogger<AgentCommandLoop> logger
)
{
    // Bounds the calls that forged gossip events can cause.
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);
    private static readonly GoDuration CheckInterval = GoDuration.FromSeconds(5);

    private readonly Channel<bool> _woken = Channel.CreateBounded<bool>(1);

    /// <summary>Called when gossip announces a pending command. Thread-safe and non-blocking.</summary>
    public void Wake() => _woken.Writer.TryWrite(true);

    public async Task RunAsync(CancellationToken stopping)
    {
        // A result that could not be reported is sent with the next call. The leader ignores duplicates.
        var request = NextAgentCommandRequest.Empty;
        while (await _woken.Reader.WaitToReadAsync(stopping))
        {
            _woken.Reader.TryRead(out _);
            request = request with
            {
                Datacenter = agent.Config.Node.Datacenter,
                Node = agent.Config.Node.Name,
                Token = tokens().OwnToken,
            };
            // A failed call is not repeated here: the leader sends its event again while the caller waits.
            while (
                (await agent.Server.CallAsync(AgentCommandMethods.Next, request, stopping)).TryGet(out var reply, out _)
                && reply.Command is { } command
            )
            {
                var error = (await CarryOutAsync(command, stopping))?.Text ?? "";
                LogFinished(logger, command.Action, command.ServiceID, error);
                request = request with { FinishedID = command.ID, Error = error };
            }

            await Task.Delay(Pause, time, stopping);
        }
    }

    private async ValueTask<RegistrationFault?> CarryOutAsync(AgentCommand command, CancellationToken stopping)
    {
        var (id, registrar) = (command.ServiceID, agent.Registrar);
        var starts = command.Action == AgentCommandActions.StartMaintenance;
        var isMaintenance = starts || command.Action == AgentCommandActions.EndMaintenance;
        if (command.Action == AgentCommandActions.Register)
        {
            return await RegisterAsync(command, stopping);
        }

        if (isMaintenance && id.Length == 0)
        {
            return await registrar.SetNodeMaintenanceAsync(starts, command.Reason, token: "", stopping);
        }

        if (agent.Local.View.Service(id) is not { } entry || entry.Service.Service != command.ServiceName)
        {
            return RegistrationFault.UnknownService(id);
        }

        var token = tokens().Get(entry);
        return command.Action switch
        {
            AgentCommandActions.Deregister => await registrar.DeregisterServiceAsync(id, stopping),
            AgentCommandActions.SetWeights => await ValidateTokenAsync(token, it => it.ChangeService(id), stopping)
                ?? await registrar.SetWeightsAsync(id, command.Weights, stopping),
            _ when isMaintenance => (
                starts ? await ValidateTokenAsync(token, it => it.ChangeService(id), stopping) : null
            ) ?? await registrar.SetServiceMaintenanceAsync(id, starts, command.Reason, token, stopping),
            _ => RegistrationFault.Invalid("The agent does not support the action"),
        };
    }

    private async ValueTask<RegistrationFault?> RegisterAsync(AgentCommand command, CancellationToken stopping)
    {
        if (agent.Local.View.LiveServices.Any(it => NameCase.Same(it.Service.ID, command.ServiceID)))
        {
            return RegistrationFault.Invalid("The agent already has an instance with this ID");
        }

        var host = command.Address.Length > 0 ? command.Address : agent.LocalNode.Address;
        var target = HostPort.Join(host, command.Port);
        var definition = new ServiceDefinition
        {
            ID = command.ServiceID,
            Name = command.ServiceName,
            Address = command.Address,
            Port = command.Port,
            Tags = command.Tags,
            Weights = command.Weights,
            Check = command.CheckPort ? new CheckType { Tcp = target, Interval = CheckInterval } : null,
        };
        var token = command.ServiceToken.Length > 0 ? command.ServiceToken : tokens().Default;
        return ServiceRules.Validate(definition)
            ?? await ValidateTokenAsync(token, it => it.Register(definition), stopping)
            ?? await agent.Registrar.RegisterServiceAsync(
                definition,
                command.ServiceToken,
                replaceChecks: false,
                stopping
            );
    }

    /// <summary>
    /// Checks the token in advance. Anti-entropy only logs a denied write, so the client would otherwise see success
    /// for a change that never reaches the catalog.
    /// </summary>
    private async ValueTask<RegistrationFault?> ValidateTokenAsync(
        string token,
        Func<RegistrationPermissions, RegistrationFault?> faultOf,
        CancellationToken stopping
    ) =>
        (await agent.TokenResolver.ResolveAsync(token, stopping)).TryGet(out var permissions, out _)
        && faultOf(new RegistrationPermissions(permissions, agent.Local.View, agent.Config.Node.Name)) is null
            ? null
            : RegistrationFault.Rejected("The agent has no ACL token that may write this service to the catalog");

    [LoggerMessage(
        LogLevel.Information,
        "Finished a command from the leader: action={Action} service={Service} error={Fault}"
    )]
    private static partial void LogFinished(ILogger logger, string action, string service, string fault);
}
