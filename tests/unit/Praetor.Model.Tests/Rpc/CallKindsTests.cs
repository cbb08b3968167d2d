using Praetor.Foundation.Limits;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Model.Sessions;
using Xunit;

namespace Praetor.Model.Tests.Rpc;

public sealed class CallKindsTests
{
    [Theory]
    [InlineData("patroni/", "session", 10, RequestKind.SmallRead, RequestKind.LockQuery)]
    [InlineData("config/", "", 10, RequestKind.Read, RequestKind.BlockingQuery)]
    [InlineData("vault/", "session", 100_000, RequestKind.Read, RequestKind.BlockingQuery)]
    public void Small_list_with_a_locked_key_is_vital(
        string prefix,
        string session,
        int length,
        RequestKind ofRead,
        RequestKind ofQuery
    )
    {
        var read = new KeyRequest { Key = prefix };

        LockedKeys.Observe(read.Key, [new DirEntry { Value = new byte[length] }, new DirEntry { Session = session }]);

        Assert.Equal(ofRead, CallKinds.Classify(KvMethods.List, read));
        Assert.Equal(ofQuery, CallKinds.Classify(KvMethods.List, read with { MinQueryIndex = 1 }));
        Assert.Equal(ofRead.IsVital, CallKinds.UsesReservedConnection(KvMethods.List, read));
    }

    [Fact]
    public void Reserved_connection_carries_sessions_and_locks_but_no_other_writes_and_no_probes()
    {
        Assert.True(CallKinds.UsesReservedConnection(SessionMethods.Renew, new SessionSpecificRequest()));
        Assert.True(CallKinds.UsesReservedConnection(KvMethods.Apply, new KvsRequest { Op = KvOp.Lock }));
        Assert.True(CallKinds.UsesReservedConnection(KvMethods.Apply, new KvsRequest { Op = KvOp.Unlock }));
        Assert.False(CallKinds.UsesReservedConnection(KvMethods.Apply, new KvsRequest { Op = KvOp.Set }));
        Assert.False(CallKinds.UsesReservedConnection(StatusMethods.Ping, EmptyRequest.Empty));
    }
}
