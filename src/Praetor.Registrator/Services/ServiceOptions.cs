namespace Praetor.Registrator.Services;

/// <summary>The flags that decide which services containers have. A flag that is not given is an empty text.</summary>
internal sealed record ServiceOptions
{
    /// <summary><c>-ip</c>: the address for published ports.</summary>
    public string Address { get; init; } = "";

    /// <summary><c>-internal</c>: every exposed port, at the container's own address.</summary>
    public bool IsInternal { get; init; }

    /// <summary><c>-explicit</c>: only ports that a setting gives a name.</summary>
    public bool IsExplicit { get; init; }

    /// <summary><c>-useIpFromLabel</c>: the label whose value is the address.</summary>
    public string AddressLabel { get; init; } = "";

    /// <summary><c>-network</c>: the network whose address counts for a container that is in several.</summary>
    public string Network { get; init; } = "";

    public Deregistration Deregistration { get; init; }
}

/// <summary>The values of <c>-deregister</c>: when the services of a container are removed.</summary>
internal enum Deregistration
{
    /// <summary>When its process has ended.</summary>
    Always,

    /// <summary>As soon as the engine sends it the signal to stop, and when it has ended.</summary>
    OnStop,

    /// <summary>When it has ended, unless its exit code is from 1 to 127.</summary>
    OnSuccess,

    Never,
}
