namespace Praetor.Registrator.Services;

/// <summary>The flags that determine the containers' services. An unset string flag is empty.</summary>
internal sealed record ServiceOptions
{
    /// <summary><c>-ip</c>: the address for published ports.</summary>
    public string Address { get; init; } = "";

    /// <summary><c>-internal</c>: every exposed port, at the container's own address.</summary>
    public bool IsInternal { get; init; }

    /// <summary><c>-explicit</c>: registers only the ports that have a configured service name.</summary>
    public bool IsExplicit { get; init; }

    /// <summary><c>-useIpFromLabel</c>: the label whose value is the address.</summary>
    public string AddressLabel { get; init; } = "";

    /// <summary><c>-network</c>: the network whose address is used if a container has several networks.</summary>
    public string Network { get; init; } = "";

    public Deregistration Deregistration { get; init; }
}

/// <summary>The values of <c>-deregister</c>: when the services of a container are removed.</summary>
internal enum Deregistration
{
    /// <summary>When the container has exited.</summary>
    Always,

    /// <summary>As soon as the container receives its stop signal, or when it has exited.</summary>
    OnStop,

    /// <summary>When the container has exited, unless its exit code is from 1 to 127.</summary>
    OnSuccess,

    Never,
}
