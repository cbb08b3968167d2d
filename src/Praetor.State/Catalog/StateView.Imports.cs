using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.State.Tables;

namespace Praetor.State;

// A peering stream uses these queries to compare the catalog with the resources that it receives.
public sealed partial class StateView
{
    /// <summary>The names of all services that are imported from a peer, those of proxies among them.</summary>
    public IReadOnlyList<string> ListImportedNames(string peer) =>
        [
            .. ToList(Schema.KindNames.Prefix(_view, Keys.Create(peer)))
                .Select(static it => it.Name)
                .Distinct(NameCase.Comparer)
                .OrderBy(NameCase.Lower, Utf8Order.Comparer),
        ];

    /// <summary>How many instances an imported node has. It stops counting at the given number.</summary>
    public int ServiceCountOn(string node, string peer, int countMax = int.MaxValue)
    {
        var (services, count) = (Schema.Services.Prefix(_view, Keys.Create(peer, node)), 0);
        while (count < countMax && services.MoveNext())
        {
            count++;
        }

        return count;
    }

    /// <summary>How many services of a peer have a virtual address.</summary>
    public int CountVirtualIPs(string peer) => Instances.Count(Schema.VirtualIPs.Prefix(_view, Keys.Create(peer)));
}
