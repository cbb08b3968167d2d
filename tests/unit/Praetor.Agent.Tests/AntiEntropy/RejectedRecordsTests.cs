using Praetor.Agent.Local;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Agent.Tests.AntiEntropy;

public sealed class RejectedRecordsTests
{
    /// <summary>
    /// Bug: all were sent again every 15 to 30 seconds in one round, for whose end other changes waited.
    /// </summary>
    [Fact]
    public void Rejected_services_are_retried_rarely_and_after_other_changes()
    {
        var simulation = new AntiEntropySimulation(seed: 3);
        var catalog = simulation.Catalog;
        catalog.RejectsWith = RpcErrorCode.Invalid;
        catalog.Rejected.UnionWith(Enumerable.Range(0, 300).Select(static n => $"a{n}"));
        catalog.Rejected.ToList().ForEach(Register);
        simulation.Run(
            async () =>
            {
                await simulation.WaitAsync(TimeSpan.FromSeconds(5));
                catalog.Requests.Clear();
                while (!Sent().Any())
                {
                    await simulation.WaitAsync(TimeSpan.FromMilliseconds(5));
                }

                Register("other");
                await simulation.Loop.FlushAsync(CancellationToken.None);
                Assert.Equal(["other"], catalog.Services.Keys);
                Assert.InRange(Sent().Count(), 2, 30);

                await simulation.WaitAsync(TimeSpan.FromSeconds(55));
                Assert.Equal(301, Sent().Count());

                catalog.Rejected.Clear();
                await simulation.WaitAsync(TimeSpan.FromSeconds(70));
                Assert.Equal("", simulation.Difference());
            },
            TimeSpan.FromMinutes(10)
        );

        void Register(string id) =>
            simulation.Local.Change(view =>
                view.With(new ServiceEntry { Service = AntiEntropySimulation.Service(id) })
            );

        IEnumerable<object> Sent() => catalog.Requests.Where(static it => it is RegisterRequest { Service: not null });
    }
}
