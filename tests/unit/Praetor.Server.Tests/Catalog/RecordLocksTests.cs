using Praetor.Acl.Authorizer;
using Praetor.Server.Catalog;
using Praetor.Server.Requests;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Server.Tests.Catalog;

public sealed class RecordLocksTests
{
    private readonly SimWorld _world = new(1);
    private readonly RecordLocks _locks = new(isEnabled: true, static (_, _, _) => ValueTask.FromResult(true));

    // The seed 20270114 of the simulation `stream` found that such a write continued on the thread pool.
    [Fact]
    public void A_write_waits_for_two_earlier_writes_without_leaving_the_simulation() =>
        _world.Run(
            async () =>
            {
                var web = RecordKey.ForService("node", "web");
                var database = RecordKey.ForService("node", "database");
                var first = await LockAsync(web);
                var second = await LockAsync(database);
                var third = LockAsync(web, database).AsTask();

                first.Dispose();
                await Task.Delay(TimeSpan.FromSeconds(1), _world);
                Assert.False(third.IsCompleted);

                second.Dispose();
                using var hold = await third;
                Assert.Null(hold.Denial);
            },
            limit: TimeSpan.FromMinutes(1)
        );

    private ValueTask<RecordLocks.Hold> LockAsync(params RecordKey[] records) =>
        _locks.LockAsync(
            records,
            new Caller("Catalog.Register", "token", Authorizer.ManageAll, IsStateConfirmed: true),
            static () => null
        );
}
