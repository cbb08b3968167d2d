using System.Net;
using Praetor.Cli.Machines;
using Praetor.Cli.Running;
using Praetor.Configuration;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Model.Machines;
using Praetor.Model.Rpc;

namespace Praetor.Machines;

/// <summary>
/// The command <c>machine join</c>, or <c>join TOKEN</c> for short. It sets up this host as an agent of the join
/// token's cluster.
/// </summary>
internal sealed class MachineJoinCommand : SetUpCommand
{
    // Retries are needed, because `init` prints the join tokens before its server has started and become the leader.
    private static readonly TimeSpan RetryTimeMax = TimeSpan.FromMinutes(1);
    private static readonly Backoff Retries = new(TimeSpan.FromMilliseconds(250), TimeSpan.FromSeconds(4));

    private readonly GoFlag<bool> _repairs;
    private readonly GoFlag<bool> _newToken;

    public MachineJoinCommand()
    {
        _repairs = Flags.AddBool(
            "repair",
            false,
            "Repairs a node that was revoked or cloned, or that has missed a rotation of the gossip key. With -node, "
                + "renames a client agent. The node keeps its services."
        );
        _newToken = Flags.AddBool(
            "new-token",
            false,
            "With -repair, replaces an agent token that is older than the join token, and reloads the agent. "
                + "A join token for clients is enough on a server."
        );
    }

    protected override bool Repairs => _repairs.Value;

    protected override string Usage => "praetor machine join [options] TOKEN [ADDRESS...]";

    protected override string Description =>
        """
            Sets up this machine as a member of a cluster. TOKEN is a join token from
            "praetor init" or "praetor machine invite", or - for standard input. The token
            determines whether the machine becomes a server or a client agent. Prefer -,
            because other users of this machine can read the arguments of a command.

            If you pass IP addresses, the command contacts them instead of the servers
            that the token lists. It warns if the servers cannot reach this machine.

            If this machine has joined already, the command only starts the agent if
            necessary. With -repair, it also asks the servers whether the node needs a new
            agent token or the current gossip keys. The systemd service is then restarted.

                $ praetor machine join - < join.token
                $ praetor machine join -repair -node app-2 - < join.token
            """;

    protected override async Task WriteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        MachineFiles files,
        AgentConfig present,
        CancellationToken cancellationToken
    )
    {
        var token = await ReadTokenAsync(context, arguments, cancellationToken);
        files = files with { ServerPort = ChooseServerPort(token, present) };
        var servers = ListServers(arguments, token, files.ServerPort ?? present.Ports.Server);
        await files.RehearseAsync(token, present.Node.Domain);
        var (admission, caCertificates, server) = await RequestAsync(
            context,
            token,
            servers,
            files.Node,
            repair: null,
            cancellationToken
        );
        await files.WriteAsync(admission, caCertificates);
        context.Output.WriteLine(
            $"{files.Node} is a {MachineTokens.GetRole(token.IsForServers)} of {token.Datacenter}. Its configuration is in {files.ConfigDir}."
        );
        if (await DialBack.TestAsync(files.Load(), server, admission, caCertificates, cancellationToken) is { } warning)
        {
            context.Error.Log(warning);
        }
    }

    /// <summary>Without <c>-repair</c>, no server is asked, so that the join token may have expired.</summary>
    protected override async Task<SetUpResult> RepeatAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        MachineFiles files,
        AgentConfig existing,
        CancellationToken cancellationToken
    )
    {
        var token = await ReadTokenAsync(context, arguments, cancellationToken);
        if (_newToken.Value && !Repairs)
        {
            throw new CommandException("Pass -new-token together with -repair.");
        }

        var isServer = token.IsForServers || (_newToken.Value && existing.Node.Server);
        var differences = Compare(files, existing, isServer, token.Datacenter)
            .AddIf(!files.TrustsSameServers(token), MachineFiles.OtherCA);

        // A server with another name may be a clone, and two servers with the same Raft data would both vote.
        if (existing.Node.Server)
        {
            files.CompareNode(existing, differences);
        }

        differences.RequireNone(SetUpAlready, $"Nothing was changed. {StartOverAdvice}");
        if (!Repairs)
        {
            files
                .CompareNode(existing, differences)
                .RequireNone(
                    SetUpAlready,
                    "Nothing was changed. To change the node, pass -repair with -node or -bind."
                );
            return SetUpResult.Unchanged;
        }

        var servers = ListServers(arguments, token, existing.Ports.Server);
        return await new NodeRepair(files, existing) { ReplacesToken = _newToken.Value }.RunAsync(
            async node => (await RequestAsync(context, token, servers, files.Node, node, cancellationToken)).Admission,
            context.Output.WriteLine,
            cancellationToken
        );
    }

    /// <summary>
    /// Asks the servers in turn until one admits this node. Repeats that while every server is unreachable or has no
    /// leader.
    /// </summary>
    /// <param name="servers">The addresses of the servers.</param>
    /// <param name="request">Sends the request to one server.</param>
    /// <param name="report">Prints a message for the user. Called once for each distinct message.</param>
    /// <param name="time">The clock.</param>
    /// <param name="cancellationToken">Ends the pause between two attempts.</param>
    /// <exception cref="CommandException">No server has admitted this node.</exception>
    internal static async Task<T> QueryServersAsync<T>(
        IReadOnlyList<IPEndPoint> servers,
        Func<IPEndPoint, Task<RpcResult<T>>> request,
        Action<string> report,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var began = time.GetTimestamp();
        var reported = new HashSet<string>(StringComparer.Ordinal);
        for (var failures = 1; ; failures++)
        {
            var isRejected = false;
            foreach (var address in servers)
            {
                if ((await request(address)).TryGet(out var response, out var error))
                {
                    return response;
                }

                isRejected |= error.Kind is not (RpcErrorKind.Unavailable or RpcErrorKind.LeaderUnavailable);
                // Remove control characters, because the error text may come from an attacker.
                var reason = string.Concat(error.Text.Where(static letter => !char.IsControl(letter)));
                ReportOnce(error.Kind == RpcErrorKind.Unavailable ? reason : $"{address}: {reason}");
            }

            if (isRejected || time.GetElapsedTime(began) >= RetryTimeMax)
            {
                throw new CommandException("No server has admitted this machine.");
            }

            ReportOnce("No server is ready. Retrying for up to a minute.");
            await Task.Delay(Retries.After(failures), time, cancellationToken);
        }

        void ReportOnce(string line)
        {
            if (reported.Add(line))
            {
                report(line);
            }
        }
    }

    private static async Task<JoinToken> ReadTokenAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        await JoinTokenArgument.ReadAsync(context, arguments is [var first, ..] ? first : "", cancellationToken)
        ?? throw new CommandException("The first argument must be a complete join token, or - for standard input.");

    /// <summary>
    /// A new agent requests its certificate on the port in its own <c>ports.server</c>, so it needs a port that a server
    /// uses. Returns null if the operator has set the port, or if a server uses the default port.
    /// </summary>
    private static int? ChooseServerPort(JoinToken token, AgentConfig present)
    {
        // The addresses in the arguments may be forwarded ports, which the agent does not use.
        var ports = token
            .Servers.Select(static it => IPText.TryParseEndPoint(it, out var address) ? address.Port : 0)
            .Where(static port => port > 0)
            .ToList();
        return present.GetSource("ports.server").Length > 0 || ports.Count == 0 || ports.Contains(present.Ports.Server)
            ? null
            : ports[0];
    }

    private static List<IPEndPoint> ListServers(IReadOnlyList<string> arguments, JoinToken token, int port) =>
        [.. (arguments.Count > 1 ? arguments.Skip(1) : token.Servers).Select(it => ParseAddress(it, port))];

    private static async Task<(Admission Admission, string CACertificates, IPEndPoint Server)> RequestAsync(
        CommandContext context,
        JoinToken token,
        List<IPEndPoint> servers,
        string node,
        RepairedNode? repair,
        CancellationToken cancellationToken
    )
    {
        // A GUID is a safe nonce, because .NET takes its 122 random bits from the system's cryptographic generator.
        var nonce = Guid.NewGuid().ToString();
        var lastAsked = new IPEndPoint(IPAddress.None, 0);
        var (admission, caCertificates) = await QueryServersAsync(
            servers,
            address =>
            {
                lastAsked = address;
                return new PinnedServer(token, address) { Nonce = nonce, Repair = repair }.JoinAsync(
                    node,
                    cancellationToken
                );
            },
            line =>
            {
                context.Error.WriteLine(line);
                context.Error.Flush();
            },
            context.Clock,
            cancellationToken
        );
        return (admission, caCertificates, lastAsked);
    }

    private static IPEndPoint ParseAddress(string text, int port) =>
        IPText.TryParseEndPoint(text, out var address)
            ? new IPEndPoint(address.Address, address.Port > 0 ? address.Port : port)
            : throw new CommandException($"{text} is not an IP address. Options come before the token.");
}
