namespace Praetor.Registrator.Containers;

/// <summary>
/// Tracks the containers that are running or that one of the agent's services refers to, and which of them must be
/// inspected. Pure: the driver passes in events and inspection results.
/// </summary>
internal sealed class KnownContainers
{
    private const int KillSignal = 9;

    // If a container survives its stop signal, its services are registered again after this time, or after its own stop
    // timeout if that is longer. The event does not say whether SIGKILL will follow. Docker waits 10 seconds by
    // default, and few operators configure more than 120.
    private static readonly TimeSpan StopTimeMin = TimeSpan.FromMinutes(2);

    // Null for an ID that the engine does not know.
    private readonly SortedDictionary<string, Container?> _byId = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _stale = new(StringComparer.Ordinal);

    /// <summary>The IDs to inspect. Each stays here until <see cref="Learn"/> is called for it.</summary>
    public IReadOnlyCollection<string> Stale => _stale;

    public IEnumerable<Container> Running => _byId.Values.OfType<Container>().Where(static it => it.IsRunning);

    /// <summary>Finds a container by its full or short ID. Returns null if it is unknown.</summary>
    public Container? Find(string id) =>
        _byId.TryGetValue(id, out var exact) ? exact : _byId.Values.FirstOrDefault(it => it?.ShortId == id);

    /// <summary>
    /// Whether the container is still to be inspected for the first time, so that nothing can be said about its
    /// services.
    /// </summary>
    public bool IsUnread(string id) => _stale.Contains(id) && !_byId.ContainsKey(id);

    /// <param name="happened">Events are passed in the engine's order.</param>
    /// <param name="now">A monotonic time.</param>
    public void Observe(ContainerEvent happened, TimeSpan now)
    {
        switch (happened, _byId.GetValueOrDefault(happened.Id))
        {
            case (ContainerEvent.Ended ended, { } known):
                // Do not rely on an inspection: the engine may be shutting down, or may remove the container at once.
                _byId[known.Id] = known with
                {
                    IsRunning = false,
                    ExitCode = ended.ExitCode,
                };
                _stale.Remove(known.Id);
                break;
            case (ContainerEvent.Signalled signalled, { } known) when Stops(known, signalled.Signal):
                var wait = known.StopTimeout > StopTimeMin ? known.StopTimeout : StopTimeMin;
                _byId[known.Id] = known with { StopsUntil = now + wait };
                break;
            case (ContainerEvent.Changed, _):
                _stale.Add(happened.Id);
                break;
        }
    }

    /// <summary>Marks the listed containers, and those last known to be running, for inspection.</summary>
    public void Compare(IEnumerable<string> listed) =>
        _stale.UnionWith(listed.Concat(Running.Select(static it => it.Id)));

    /// <summary>Drops the pending inspections. The caller must call <see cref="Compare"/> later to catch up.</summary>
    public void ForgetStale() => _stale.Clear();

    /// <summary>
    /// Marks the unknown containers that services refer to for inspection. Forgets the stopped containers that no
    /// service refers to.
    /// </summary>
    public void Track(IReadOnlySet<string> named)
    {
        _stale.UnionWith(named.Where(id => !_byId.ContainsKey(id) && Find(id) is null));
        var unused = _byId.Where(it =>
            it.Value is not { IsRunning: true } && !named.Contains(it.Key) && !named.Contains(Container.Shorten(it.Key))
        );
        foreach (var (id, _) in unused.ToList())
        {
            _byId.Remove(id);
        }
    }

    /// <summary>What was known of the same run of a container; null if this run is new.</summary>
    public Container? SameRunAs(Container inspected) =>
        _byId.GetValueOrDefault(inspected.Id) is { } known && known.StartedAt == inspected.StartedAt ? known : null;

    /// <summary>
    /// Stores the result of an inspection. A renamed container keeps its old name until it restarts, because a new
    /// service ID would reset the check.
    /// </summary>
    /// <param name="id">The full or short ID that was inspected.</param>
    /// <param name="inspected">Null if the engine has no such container.</param>
    public void Learn(string id, Container? inspected)
    {
        _stale.Remove(id);
        // The engine also matches names, so it may return another container whose name equals this ID.
        if (inspected is null || !inspected.Id.StartsWith(id, StringComparison.Ordinal))
        {
            // Keep a removed container's exit code, which -deregister=on-success needs.
            _byId[id] = _byId.GetValueOrDefault(id) is { IsRunning: false } ended ? ended : null;
            return;
        }

        _byId[inspected.Id] = SameRunAs(inspected) is { } known
            ? inspected with
            {
                Name = known.Name,
                Tags = known.Tags,
                StopsUntil = known.StopsUntil,
            }
            : inspected;
    }

    // The numbers are those of Linux.
    private static bool Stops(Container container, int signal) =>
        signal == KillSignal
        || signal
            == container.StopSignal.ToUpperInvariant().Replace("SIG", "", StringComparison.Ordinal) switch
            {
                "" or "TERM" => 15,
                "INT" => 2,
                "QUIT" => 3,
                "USR1" => 10,
                "USR2" => 12,
                "WINCH" => 28,
                "PWR" => 30,
                "RTMIN+3" => 37,
                var other => ContainerPort.ParseNumber(other),
            };
}
