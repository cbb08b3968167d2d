using Praetor.Model.Catalog;
using Xunit;

namespace Praetor.State.Tests.Catalog;

/// <summary>
/// Bug: each kind that a registration invented left three indexes, which used up the quota and which no operator could
/// delete.
/// </summary>
public sealed class UnknownKindTests
{
    private readonly StateStoreTesting _state = new();

    [Fact]
    public void Deleted_service_of_another_unknown_kind_leaves_nothing_behind()
    {
        _state.Register("n");

        Assert.Equal(BytesAfter("first"), BytesAfter("second"));
    }

    private long BytesAfter(string kind)
    {
        var service = new NodeService
        {
            ID = "a",
            Service = "a",
            Kind = kind,
        };
        Assert.True(_state.Apply(it => it.EnsureService("n", service)).IsDone);
        _state.Apply(it => it.DeleteService("n", "a", peer: ""));
        return _state.Store.Bytes;
    }
}
