using System.Net;
using Praetor.Cli.Running;
using Praetor.Configuration;
using Praetor.Model.Machines;
using Praetor.Model.Rpc;

namespace Praetor.Machines;

/// <summary>Makes this machine an agent of the cluster that a join token names: <c>machine join</c>, for which <c>join TOKEN</c> is short.</summary>
internal sealed class MachineJoinCommand : SetUpCommand
{
    protected override string Usage => "consul machine join [options] TOKEN [ADDRESS...]";

    protected override string Description =>
        """
            Makes this machine a server or a client agent, as the token from praetor init
            or praetor machine invite says. "-" reads the token from standard input.
            IP addresses replace those of the servers in the token.
            """;

    protected override async Task WriteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        MachineFiles files,
        AgentConfig present,
        CancellationToken cancellationToken
    )
    {
        using var input = new StreamReader(context.Input, leaveOpen: true);
        var text =
            arguments is ["-", ..] ? await input.ReadLineAsync(cancellationToken)
            : arguments is [var first, ..] ? first
            : null;
        var token =
            JoinToken.Parse(text?.Trim() ?? "")
            ?? throw new CommandException("The first argument must be a whole join token.");
        var servers = (arguments.Count > 1 ? arguments.Skip(1) : token.Servers)
            .Select(it => AddressOf(it, present.Ports.Server))
            .ToList();
        await files.RehearseAsync(token, present.Node.Domain);
        foreach (var address in servers)
        {
            if (
                (await new PinnedServer(token, address).JoinAsync(files.Node, cancellationToken)).TryGet(
                    out var answer,
                    out var error
                )
            )
            {
                await files.WriteAsync(answer.Admission, answer.Authorities);
                context.Output.WriteLine(
                    $"{files.Node} is a {MachineTokens.RoleOf(token.IsForServers)} of {token.Datacenter}. Its configuration is in {files.ConfigFolder}."
                );
                return;
            }

            // The text may be a stranger's, and must not control the terminal.
            var reason = string.Concat(error.Text.Where(static letter => !char.IsControl(letter)));
            context.Error.WriteLine(error.Kind == RpcErrorKind.Unavailable ? reason : $"{address}: {reason}");
            context.Error.Flush();
        }

        throw new CommandException("No server has admitted this machine.");
    }

    private static IPEndPoint AddressOf(string text, int port) =>
        IPEndPoint.TryParse(text, out var address)
            ? new IPEndPoint(address.Address, address.Port > 0 ? address.Port : port)
            : throw new CommandException($"{text} is not an IP address. Options come before the token.");
}
