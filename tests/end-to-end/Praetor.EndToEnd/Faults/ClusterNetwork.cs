using System.Globalization;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Faults;

/// <summary>
/// A network namespace for each server, joined by a bridge, in which the path from one server to another can be cut in
/// one direction. Needs no privileges: the namespaces belong to a user namespace of their own, and nothing outside of
/// it changes.
/// </summary>
internal sealed class ClusterNetwork : IAsyncDisposable
{
    // No host has this address, so the bridge drops what is sent to it, as a broken cable would.
    private const string NobodysMac = "02:00:00:00:00:ff";

    private readonly List<Program> _namespaces = [];

    private ClusterNetwork() { }

    public static string FormatAddress(int server) =>
        string.Create(CultureInfo.InvariantCulture, $"10.0.0.{server + 1}");

    public static async Task<ClusterNetwork> CreateAsync(int servers)
    {
        var network = new ClusterNetwork();
        await network.AddNamespaceAsync(["unshare", "--user", "--map-root-user", "--net"]);
        var hub = network.Enter(0);
        await RunAsync(hub, "ip link add hub type bridge && ip link set hub up");
        for (var server = 0; server < servers; server++)
        {
            await network.AddNamespaceAsync([.. hub, "unshare", "--net"]);
            await RunAsync(
                hub,
                $"ip link add s{server} type veth peer name eth0 netns {network._namespaces[^1].Id} && ip link set s{server} master hub up"
            );
            await RunAsync(
                network.Wrapper(server),
                $"ip link set lo up && ip address add {FormatAddress(server)}/24 dev eth0 && ip link set eth0 up"
            );
        }

        return network;
    }

    /// <summary>
    /// The command that starts another one in the network of a server, with all privileges over the servers' processes.
    /// </summary>
    public string[] Wrapper(int server) => Enter(server + 1);

    /// <summary>Drops what one server sends to another, from now on and on open connections too.</summary>
    public Task CutAsync(int from, int to) =>
        RunAsync(Wrapper(from), $"ip neighbour replace {FormatAddress(to)} lladdr {NobodysMac} dev eth0 nud permanent");

    /// <summary>Lets through what one server sends to another.</summary>
    public Task HealAsync(int from, int to) =>
        RunAsync(Wrapper(from), $"ip neighbour delete {FormatAddress(to)} dev eth0");

    public async ValueTask DisposeAsync()
    {
        foreach (var space in _namespaces)
        {
            await space.DisposeAsync();
        }
    }

    /// <summary>
    /// Starts a process that holds a new namespace until its input ends, which it does even if the tests are killed.
    /// </summary>
    private async Task AddNamespaceAsync(string[] create)
    {
        var holder = Program.Start(
            create[0],
            [.. create[1..], "sh", "-c", "echo ready; exec cat"],
            onLine: static _ => { }
        );
        _namespaces.Add(holder);
        await Eventually.HoldsAsync(
            "the network namespace exists",
            () => Task.FromResult(holder.Output + holder.Errors),
            static output => output.Contains("ready", StringComparison.Ordinal)
        );
    }

    private string[] Enter(int at) =>
        ["nsenter", "--preserve-credentials", "--user", "--net", $"--target={_namespaces[at].Id}"];

    private static Task RunAsync(string[] wrapper, string script) =>
        Program.RunAsync(wrapper[0], [.. wrapper[1..], "sh", "-c", script]);
}
