using System.Globalization;
using System.Net.Sockets;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Sockets;

namespace Praetor.Cli.Troubleshooting;

/// <summary>Connects to the TCP ports of an agent, and says which accept: <c>troubleshoot ports</c>.</summary>
internal sealed class PortsCommand : Command
{
    // Enough for two lost SYN packets. A firewall that drops packets never responds.
    private static readonly TimeSpan ConnectTimeMax = TimeSpan.FromSeconds(5);

    private readonly GoFlag<string> _host;
    private readonly GoFlag<string> _ports;

    public PortsCommand()
    {
        _host = Flags.AddString(
            "host",
            "",
            "The name or address of the agent. The default is the host of CONSUL_HTTP_ADDR."
        );
        _ports = Flags.AddString(
            "ports",
            "8600,8300,8301,8302,8500,8501,8502,8503",
            "A comma-separated list of the ports to check."
        );
    }

    protected override string Usage => "praetor troubleshoot ports [options]";

    protected override string Description =>
        """
            Checks which TCP ports of an agent can be reached from this host.

                $ praetor troubleshoot ports -host 10.0.0.11
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var host = _host.Value.Length > 0 ? _host.Value : ParseHost(context.Environment("CONSUL_HTTP_ADDR") ?? "");
        var ports = _ports.Value.Split(',').Select(ParsePort).ToList();
        var accepted = await Task.WhenAll(ports.Select(port => AcceptsAsync(context, host, port, cancellationToken)));
        foreach (var (port, isOpen) in ports.Zip(accepted))
        {
            var state = isOpen ? "open" : "closed, unreachable, or the connection timed out.";
            context.Output.WriteLine($"TCP: Port {port} on {host} is {state}");
        }

        return ExitCodes.Success;
    }

    private static string ParseHost(string address) =>
        Uri.TryCreate($"http://{address.Split("://")[^1]}", UriKind.Absolute, out var uri)
            ? uri.IdnHost
            : throw new CommandException("-host is required, or the environment variable CONSUL_HTTP_ADDR");

    private static ushort ParsePort(string port) =>
        ushort.TryParse(port, CultureInfo.InvariantCulture, out var number)
            ? number
            : throw new CommandException($"Invalid port \"{port}\" in -ports");

    private static async Task<bool> AcceptsAsync(
        CommandContext context,
        string host,
        int port,
        CancellationToken cancellationToken
    )
    {
        using var late = new CancellationTokenSource(ConnectTimeMax, context.Clock);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(late.Token, cancellationToken);
        try
        {
            using var socket = await Dialer.Streams.ConnectAsync(host, port, ended.Token);
            return true;
        }
        catch (Exception failure) when (failure is SocketException or ArgumentException || late.IsCancellationRequested)
        {
            return false;
        }
    }
}
