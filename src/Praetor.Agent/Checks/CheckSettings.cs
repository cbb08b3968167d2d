namespace Praetor.Agent.Checks;

/// <summary>The settings of checks from the agent's configuration.</summary>
internal sealed record CheckSettings
{
    /// <summary>
    /// How long a change of output alone waits before it is written to the catalog (<c>check_update_interval</c>).
    /// </summary>
    public required TimeSpan UpdateInterval { get; init; }

    /// <summary>The maximum size of the stored output in bytes. A check may set a lower limit.</summary>
    public required int OutputMax { get; init; }

    /// <summary>Whether no output is kept.</summary>
    public required bool DiscardOutput { get; init; }

    /// <summary>The shortest time after which a critical service is removed.</summary>
    public required TimeSpan RemovalMin { get; init; }

    /// <summary>How often the agent looks for services that have to be removed.</summary>
    public required TimeSpan ReapInterval { get; init; }

    /// <summary>How many file descriptors the process may have; null for no limit.</summary>
    public int? OpenFilesMax { get; init; }
}
