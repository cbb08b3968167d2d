using System.Security.Cryptography.X509Certificates;
using Praetor.Certificates.Trust;
using Praetor.Cli.Running;
using Praetor.Configuration;
using Praetor.Model.Rotation;
using Praetor.Platform.Tls;
using static Praetor.Machines.CARotationRules;

namespace Praetor.Machines;

/// <summary>
/// The steps of a rotation of the servers' CA on one node: docs/internals/machines.md. Each step replaces one file. It
/// derives what remains to do from the files and from the running agent, so it can be repeated after any interruption.
/// </summary>
internal sealed class CARotation(CommandContext context, MachineFiles files, AgentConfig config)
{
    // A server may have to load a large log, and autopilot may have to promote it again.
    private static readonly TimeSpan WaitMax = TimeSpan.FromMinutes(3);

    // The tag of a node that has just run `trust` needs a few rounds of gossip.
    private static readonly TimeSpan GossipMax = TimeSpan.FromSeconds(5);

    private readonly OwnAgent _agent = new(config, context.Clock);
    private readonly IReadOnlyList<string> _trusted = files.ReadTrustedCAs();

    private string Node => config.Node.Name;

    public async Task<StepOutcome> TrustAsync(string text, CancellationToken cancellationToken)
    {
        if (CertificateTrust.FromPem(text)?.Pems is not [var old, var next] pems || old == next)
        {
            throw new CommandException(
                "The file must have two certificates. Pass ca.pem from `praetor machine ca new`."
            );
        }

        // A repeated playbook must not bring the old CA back.
        if (_trusted.SequenceEqual([next]))
        {
            return StepOutcome.Done(isChange: false, $"{Node} has finished this rotation.");
        }

        Require(
            _trusted.Contains(old)
                ? null
                : $"{Node} does not trust the old CA in this file. The file is from another cluster or another rotation."
        );
        Require(CanUse(pems) ? null : $"{Node} uses a CA that this file lacks. First finish the previous rotation.");
        var isChange = !_trusted.SequenceEqual(pems);
        if (isChange)
        {
            await files.WriteTrustedCAsAsync(pems);
        }

        await WaitForTagAsync(TrustedCAsTag.Format(pems) ?? "", cancellationToken);
        return StepOutcome.Done(isChange, $"{Node} trusts the old and the new CA.");
    }

    public async Task<StepOutcome> UseAsync(string text, CancellationToken cancellationToken)
    {
        Require(config.Node.Server ? null : $"{Node} is a client agent. Only servers may get the key of the CA.");
        var key = ReadNewKey(text);
        var probes = new ServerProbes(config, _trusted, _trusted[^1]);
        var isChange = !CanUse([_trusted[^1]]);
        var isRunning = IsRunning();
        var done = $"{Node} uses the new CA.";
        if (!isChange && !(isRunning && await probes.ProbeOwnAsync(cancellationToken) == ServerCA.Other))
        {
            await WaitUntilHealthyAsync(isRunning, cancellationToken);
            return StepOutcome.Done(isChange: false, done);
        }

        await RequireTrustAsync(probes, cancellationToken);
        var restart = isRunning ? await PlanRestartAsync(cancellationToken) : Restart.None;
        await files.WriteCAKeyAsync(key);
        return new(CommandOutcome.Changed(isRunning ? $"{Node} has the key of the new CA." : done), restart);
    }

    /// <summary>Keeps the last certificate of the file. A file with only the old certificate abandons the rotation.</summary>
    public async Task<StepOutcome> FinishAsync(string text, CancellationToken cancellationToken)
    {
        if (CertificateTrust.FromPem(text)?.Pems is not { Count: 1 or 2 } pems)
        {
            throw new CommandException(
                "The file must have one or two certificates. Pass ca.pem from `praetor machine ca new`."
            );
        }

        var kept = pems[^1];
        Require(
            _trusted.Contains(kept)
                ? null
                : $"{Node} does not trust the new CA yet. First run `praetor machine ca trust` here."
        );
        var abandons = kept != _trusted[^1];
        Require(
            abandons && pems.Count > 1
                ? $"The file is from an earlier rotation than the one that {Node} has begun. Pass the newest ca.pem."
                : null
        );
        Require(CanUse([kept]) ? null : DescribeOtherCA([Node], abandons));
        var isChange = _trusted.Count > 1;
        if (isChange)
        {
            var members = await _agent.ListMembersAsync(cancellationToken);
            var servers = await new ServerProbes(config, _trusted, kept).ProbeAllAsync(members, cancellationToken);
            Require(ValidateServers(servers, abandons));
        }

        // A server keeps its tag until it restarts. A client agent without a certificate has no API yet, and reads the
        // file only at its start.
        var isRunning = IsRunning();
        var tag = isRunning ? await _agent.ReadTagAsync(cancellationToken) : "";
        var restart = Restart.None;
        if (isRunning && config.Node.Server && (isChange || tag is { Length: > 0 }))
        {
            restart = await PlanRestartAsync(cancellationToken);
        }
        else if (tag is null && !config.Node.Server)
        {
            restart = Restart.WithoutWaiting;
        }

        if (isChange)
        {
            await files.WriteTrustedCAsAsync([kept]);
        }

        if (restart != Restart.None)
        {
            return new(CommandOutcome.Changed($"The CA file of {Node} has only one certificate."), restart);
        }

        await (
            config.Node.Server
                ? WaitUntilHealthyAsync(isRunning, cancellationToken)
                : WaitForTagAsync("", cancellationToken)
        );
        return StepOutcome.Done(isChange, $"{Node} trusts only the CA {TrustedCAsTag.ComputeFingerprint(kept)}.");
    }

    /// <summary>Encodes the key as <c>new</c> did, because the recovery key contains a hash of that text.</summary>
    private string ReadNewKey(string text)
    {
        using var ca = ServerCertificate.FindCA(_trusted.TakeLast(1), text);
        using var key = ca?.GetECDsaPrivateKey();
        Require(
            key is null
                ? $"This is not the key of the newest CA that {Node} trusts. Pass ca-key.pem from `praetor machine ca new`, and first run `praetor machine ca trust` here."
                : null
        );
        return $"{key?.ExportECPrivateKeyPem()}\n";
    }

    /// <summary>Whether this node is a client agent, or a server whose key belongs to one of the certificates.</summary>
    private bool CanUse(IEnumerable<string> pems)
    {
        using var ca = config.Node.Server ? ServerCertificate.FindCA(pems, files.ReadCAKey()) : null;
        return !config.Node.Server || ca is not null;
    }

    private bool IsRunning()
    {
        using var held = files.TryLockData();
        return held is null;
    }

    /// <summary>The check ends with the first server that uses the new CA, because finished nodes have no tag either.</summary>
    private async Task RequireTrustAsync(ServerProbes probes, CancellationToken cancellationToken)
    {
        var members = await _agent.ListMembersAsync(cancellationToken);
        if ((await probes.ProbeAllAsync(members, cancellationToken)).Any(static it => it.CA == ServerCA.Wanted))
        {
            return;
        }

        string? fault = null;
        await WaitAsync(
            "all nodes trust the new CA",
            async () =>
            {
                members = await _agent.ListMembersAsync(cancellationToken);
                fault = members is null
                    ? $"The agent of {Node} does not respond, so it cannot tell which nodes trust the new CA. Start the agent."
                    : ValidateTrust(members, TrustedCAsTag.Format(_trusted));
                return fault is null;
            },
            GossipMax,
            cancellationToken
        );
        Require(fault);
        const int Failed = 4;
        if (members?.Where(static it => it.Status == Failed).Select(static it => it.Name).ToList() is [_, ..] down)
        {
            context.Error.Log(
                $"These nodes are down, and must run the steps that they miss later: {FormatNames(down)}"
            );
        }
    }

    private async Task<Restart> PlanRestartAsync(CancellationToken cancellationToken)
    {
        // A server that does not respond on its own host, for example during its start, takes no part in the quorum.
        if (await _agent.ExamineAsync(cancellationToken) is not { } status)
        {
            return Restart.WithoutWaiting;
        }

        Require(ValidateRestart(status, Node));

        // A server that is cut off may need further steps, such as `join -repair`, before it becomes healthy.
        return IsCutOff(status, Node) ? Restart.WithoutWaiting : Restart.AndWait;
    }

    /// <summary>An agent that does not respond reads the file when it starts.</summary>
    private async Task WaitForTagAsync(string tag, CancellationToken cancellationToken)
    {
        if (
            IsRunning()
            && !await WaitAsync(
                "the agent has loaded the file",
                async () => (await _agent.ReadTagAsync(cancellationToken) ?? tag) == tag,
                WaitMax,
                cancellationToken
            )
        )
        {
            throw new CommandException(
                $"The file is installed, but the agent of {Node} does not announce that. Read its log. It must run Praetor 1.1 or later, with machines.remember_servers."
            );
        }
    }

    private async Task WaitUntilHealthyAsync(bool isRunning, CancellationToken cancellationToken)
    {
        if (
            isRunning
            && !await WaitAsync(
                $"{Node} is healthy",
                () => _agent.IsHealthyServerAsync(cancellationToken),
                WaitMax,
                cancellationToken
            )
        )
        {
            throw new CommandException(
                $"The step is done, but {Node} is not healthy. Do not continue on another server, and run `praetor status`. "
                    + "If this server has missed a rotation, continue here with `praetor machine ca finish` and `praetor join -repair`."
            );
        }
    }

    private async Task<bool> WaitAsync(
        string goal,
        Func<Task<bool>> isReached,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var began = context.Clock.GetTimestamp();
        for (var attempt = 0; !await isReached(); attempt++)
        {
            if (context.Clock.GetElapsedTime(began) >= timeout)
            {
                return false;
            }

            if (attempt == 0)
            {
                context.Error.Log($"Waiting until {goal}.");
            }

            await Task.Delay(TimeSpan.FromMilliseconds(500), context.Clock, cancellationToken);
        }

        return true;
    }
}

/// <summary>What a step has done, and whether the agent must now restart.</summary>
internal sealed record StepOutcome(CommandOutcome Outcome, Restart Restart)
{
    public static StepOutcome Done(bool isChange, string state) =>
        new(isChange ? CommandOutcome.Changed(state) : CommandOutcome.Unchanged(state), Restart.None);
}

/// <summary>The values are also the exit codes of the child process that runs a step for the systemd service.</summary>
internal enum Restart
{
    None = 0,

    /// <summary>After the restart, the step runs again, and waits until the server is healthy.</summary>
    AndWait = 76,

    WithoutWaiting = 77,
}
