using Praetor.Registrator.Containers;

namespace Praetor.Registrator.Services;

/// <summary>What is known of the machine on which the containers run.</summary>
internal sealed record Machine
{
    /// <summary>The host name of this process, with which the IDs of services begin.</summary>
    public required string HostName { get; init; }

    /// <summary>
    /// The host name of the engine; it differs if this process runs in a container or on another machine.
    /// </summary>
    public required string EngineName { get; init; }

    /// <summary>Marks the services of this registrator; see <see cref="Ownership"/>.</summary>
    public required string Owner { get; init; }

    /// <summary>What <see cref="HostName"/> resolves to, loopback aside; empty for nothing.</summary>
    public string ResolvedAddress { get; init; } = "";

    /// <summary>Where the agent checks a service that has no address of its own.</summary>
    public string NodeAddress { get; init; } = "127.0.0.1";

    /// <summary>
    /// The address for ports that are published on all addresses; empty, which means the node's, if the host name does
    /// not give it.
    /// </summary>
    public string AddressBeside(IEnumerable<Container> running) =>
        HostName != EngineName || running.Any(it => it.Addresses.Any(own => own.Address == ResolvedAddress))
            ? ""
            : ResolvedAddress;
}
