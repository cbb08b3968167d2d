using Praetor.Foundation.Limits;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Model.Sessions;
using Xunit;

namespace Praetor.Model.Tests.Rpc;

public sealed class VitalCallsTests
{
    private readonly LockedKeys _locked = new();

    [Theory]
    [InlineData("patroni/", "session", 10, RequestKind.SmallRead, RequestKind.LockQuery)]
    [InlineData("config/", "", 10, RequestKind.Read, RequestKind.BlockingQuery)]
    [InlineData("vault/", "session", 100_000, RequestKind.Read, RequestKind.BlockingQuery)]
    public void Small_KV_list_with_a_locked_key_is_classified_as_vital(
        string prefix,
        string session,
        int length,
        RequestKind ofRead,
        RequestKind ofQuery
    )
    {
        var read = new KeyRequest { Key = prefix };

        _locked.Observe(
            read.Key,
            isList: true,
            [new DirEntry { Value = new byte[length] }, new DirEntry { Session = session }]
        );

        Assert.Equal(ofRead, VitalCalls.Classify(KvMethods.List, read, _locked));
        Assert.Equal(ofQuery, VitalCalls.Classify(KvMethods.List, read with { MinQueryIndex = 1 }, _locked));
        Assert.Equal(ofRead.IsVital, VitalCalls.UsesReservedConnection(KvMethods.List, read, _locked));
    }

    [Fact]
    public void Locked_key_does_not_make_its_prefix_vital_and_a_list_that_has_grown_is_no_longer_vital()
    {
        var locked = new DirEntry { Session = "session" };
        _locked.Observe("app", isList: false, [locked]);
        Assert.False(_locked.Contains("app", isList: true));

        _locked.Observe("app", isList: true, [locked]);
        _locked.Observe("app", isList: true, [.. Enumerable.Repeat(locked, 1000)]);

        Assert.False(_locked.Contains("app", isList: true));
    }

    [Fact]
    public void Reserved_connection_carries_sessions_and_locks_but_no_other_writes_and_no_probes()
    {
        Assert.True(VitalCalls.UsesReservedConnection(SessionMethods.Renew, new SessionSpecificRequest(), _locked));
        Assert.True(VitalCalls.UsesReservedConnection(KvMethods.Apply, new KvsRequest { Op = KvOp.Lock }, _locked));
        Assert.True(VitalCalls.UsesReservedConnection(KvMethods.Apply, new KvsRequest { Op = KvOp.Unlock }, _locked));
        Assert.False(VitalCalls.UsesReservedConnection(KvMethods.Apply, new KvsRequest { Op = KvOp.Set }, _locked));
        Assert.False(VitalCalls.UsesReservedConnection(StatusMethods.Ping, EmptyRequest.Empty, _locked));
    }
}
