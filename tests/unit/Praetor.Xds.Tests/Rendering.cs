using Praetor.Xds.Snapshots;
using Xunit;

namespace Praetor.Xds.Tests;

/// <summary>Runs a function as a part that reads no facts.</summary>
internal sealed record Rendering<T>(Func<Snapshot, T> Function) : Part<T>
    where T : class
{
    public override string Subject => "the test's part";

    public T In(bool allowsByDefault) =>
        Assert.IsType<T>(Snapshot.Render(this, new Site("dc1", allowsByDefault, []), _ => new(), new()).Value);

    protected override T Render(Snapshot snapshot) => Function(snapshot);
}
