using Praetor.Registrator.Containers;

namespace Praetor.Registrator.Services;

/// <summary>Describes the host on which the containers run.</summary>
internal sealed record Machine
{
    /// <summary>The host name of this process, with which the IDs of services begin.</summary>
    public required string HostName { get; init; }

    /// <summary>
    /// The engine's host name. It can differ from <see cref="HostName"/> if this process runs in a container or on
    /// another host.
    /// </summary>
    public required string EngineName { get; init; }

    /// <summary>Marks the services of this registrator; see <see cref="Ownership"/>.</summary>
    public required string Owner { get; init; }

    /// <summary>The IPv4 address of <see cref="HostName"/>. Empty if it is unknown or a loopback address.</summary>
    public string ResolvedAddress { get; init; } = "";

    /// <summary>Where the agent checks a service that has no address of its own.</summary>
    public string NodeAddress { get; init; } = "127.0.0.1";

    /// <summary>
    /// Returns the address to register for ports that are published on all interfaces. If the host name does not
    /// resolve to the container host, the result is empty, which selects the node's address.
    /// </summary>
    public string AddressBeside(IEnumerable<Container> running) =>
        HostName != EngineName || running.Any(it => it.Addresses.Any(own => own.Address == ResolvedAddress))
            ? ""
            : ResolvedAddress;
}
