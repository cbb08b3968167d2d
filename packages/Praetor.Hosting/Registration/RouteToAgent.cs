using System.Net;
using System.Net.Sockets;
using Praetor.Client;

namespace Praetor.Hosting;

/// <summary>Finds the address of an application that is not on its agent's host, such as one in a container.</summary>
internal static class RouteToAgent
{
    /// <summary>
    /// Returns this host's address on the route to the agent. Returns an empty string if the agent runs on this host,
    /// or if there is no such route. The agent then uses its node's address.
    /// </summary>
    public static async Task<string> FindLocalAddressAsync(Uri agent, AddressFamily family)
    {
        if (agent.Scheme is "unix" || agent.IsLoopback)
        {
            return "";
        }

        foreach (var remote in await ResolveAsync(agent, family).ConfigureAwait(false))
        {
            try
            {
                // Connecting a UDP socket selects the route, and sends nothing.
                using var socket = new Socket(remote.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
                await socket.ConnectAsync(remote, agent.Port).ConfigureAwait(false);
                var local = (socket.LocalEndPoint as IPEndPoint)?.Address;
                return IPAddress.IsLoopback(remote) || remote.Equals(local) ? "" : $"{local}";
            }
            catch (SocketException)
            {
                // There is no route for this address, for example because the host has no IPv6.
            }
        }

        return "";
    }

    private static async Task<IPAddress[]> ResolveAsync(Uri agent, AddressFamily family)
    {
        try
        {
            var all = await Dns.GetHostAddressesAsync(agent.IdnHost).ConfigureAwait(false);
            return Array.FindAll(all, it => family == AddressFamily.Unspecified || it.AddressFamily == family);
        }
        catch (SocketException failure)
        {
            // Guessing could register a wrong address as passing. The next heartbeat tries again.
            throw new PraetorUnreachableException(
                $"The application's own address is unknown, because the agent's name {agent.Host} cannot be resolved: "
                    + $"{failure.Message}. If this lasts, set Praetor:Service:Address.",
                failure
            );
        }
    }
}
