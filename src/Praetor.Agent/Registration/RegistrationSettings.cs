namespace Praetor.Agent.Registration;

/// <summary>The settings of registrations from the agent's configuration.</summary>
internal sealed record RegistrationSettings
{
    public required string NodeName { get; init; }

    /// <inheritdoc cref="AgentSeams.BootId"/>
    public string BootId { get; init; } = "";

    /// <summary>Whether clients may register commands to run.</summary>
    public required bool AllowRemoteScripts { get; init; }

    /// <summary>Whether files may define commands to run.</summary>
    public required bool AllowLocalScripts { get; init; }

    /// <summary>
    /// Whether config entries are merged into proxies and gateways (<c>enable_central_service_config</c>).
    /// </summary>
    public bool MergesCentralConfig { get; init; }

    /// <summary>Whether the agent advertises an IPv6 address, at which other proxies reach the sidecars.</summary>
    public bool IsIPv6Node { get; init; }

    /// <summary>The first port of the range for sidecars.</summary>
    public required int SidecarPortMin { get; init; }

    /// <summary>The last port of that range.</summary>
    public required int SidecarPortMax { get; init; }
}
