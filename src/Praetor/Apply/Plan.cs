namespace Praetor.Apply;

/// <summary>The creation, update or deletion of one object.</summary>
/// <param name="Subject">The object to write, or the stored object for a deletion.</param>
/// <param name="Stored">Null for a creation.</param>
internal sealed record Change(ManagedObject Subject, ManagedObject? Stored, bool IsDeletion = false)
{
    public string Action =>
        this switch
        {
            { IsDeletion: true } => "delete",
            { Stored: null } => "create",
            _ => "update",
        };
}

/// <summary>Changes of one type that are written together. Only KV entries share a step.</summary>
internal sealed record Step(IReadOnlyList<Change> Changes);

/// <summary>Lanes that do not depend on each other, and may run in parallel. The steps of a lane run in order.</summary>
internal sealed record Stage(IReadOnlyList<IReadOnlyList<Step>> Lanes)
{
    public static Stage Create(IEnumerable<IEnumerable<Change>> lanes) =>
        new([.. lanes.Select(static lane => lane.Select(static it => new Step([it])).ToList())]);
}

/// <summary>What <c>apply</c> would do. A stage starts when the stage before it has finished.</summary>
/// <param name="Unmanaged">The covered objects that have neither a file nor a line in <c>prune.txt</c>.</param>
internal sealed record Plan(IReadOnlyList<Stage> Stages, IReadOnlyList<ManagedObject> Unmanaged)
{
    public IReadOnlyList<Change> Changes { get; } =
    [.. Stages.SelectMany(static it => it.Lanes).SelectMany(static it => it).SelectMany(static it => it.Changes)];
}
