using Praetor.Agent.Local;
using Praetor.Model.Catalog;
using Xunit;

namespace Praetor.Agent.Tests.AntiEntropy;

/// <summary>
/// Bug: the removal of <c>web</c> also removed <c>Web</c> until the next full sync, because the catalog ignores the case
/// of IDs.
/// </summary>
public sealed class SharedRecordsTests
{
    private readonly AntiEntropySimulation _simulation = new(seed: 1);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Service_is_written_with_its_checks_after_the_removal_of_another_spelling(bool isSameRound)
    {
        var writes = ListWrites(
            view => isSameRound ? AddService(view, "web") : AddService(AddService(view, "web"), "Web"),
            view => (isSameRound ? AddService(view, "Web") : view).WithoutService("web")
        );

        Assert.Equal(["remove web", "register Web service:Web"], writes);
    }

    [Fact]
    public void Check_is_written_after_the_removal_of_another_spelling()
    {
        var writes = ListWrites(
            static view => AddCheck(AddCheck(view, "disk", ""), "Disk", ""),
            static view => view.WithoutCheck("disk")
        );

        Assert.Equal(["remove disk", "register  Disk"], writes);
    }

    private static LocalView AddService(LocalView view, string id) =>
        AddCheck(view.With(new ServiceEntry { Service = AntiEntropySimulation.Service(id) }), $"service:{id}", id);

    private static LocalView AddCheck(LocalView view, string id, string serviceId) =>
        view.With(new CheckEntry { Check = AntiEntropySimulation.Check(id, serviceId) });

    private List<string> ListWrites(Func<LocalView, LocalView> prepare, Func<LocalView, LocalView> change)
    {
        _simulation.Local.Change(prepare);
        _simulation.Run(
            async () =>
            {
                await _simulation.WaitAsync(TimeSpan.FromSeconds(1));
                _simulation.Catalog.Requests.Clear();
                _simulation.Local.Change(change);
                await _simulation.WaitAsync(TimeSpan.FromSeconds(1));
            },
            TimeSpan.FromMinutes(1)
        );
        return _simulation.Catalog.Requests.ConvertAll(static request =>
            request switch
            {
                DeregisterRequest it => $"remove {it.ServiceID}{it.CheckID}",
                RegisterRequest it => $"register {it.Service?.ID} {it.Check?.CheckID}",
                _ => "read",
            }
        );
    }
}
