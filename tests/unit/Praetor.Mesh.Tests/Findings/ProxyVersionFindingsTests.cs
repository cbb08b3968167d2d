using Praetor.Mesh.Findings;
using Praetor.Model.Diagnosis;
using Praetor.Model.Proxies;
using Xunit;

namespace Praetor.Mesh.Tests.Findings;

public sealed class ProxyVersionFindingsTests
{
    /// <summary>Bug: nothing showed that the sidecars still ran the old executable after an upgrade.</summary>
    [Fact]
    public void Outdated_proxies_share_one_note()
    {
        var current = new ProxyStatus { Node = "c1", ID = "web" };
        var old = current with { Build = "praetor 0.9.0", IsOutdated = true };

        var note = Assert.Single(ProxyVersionFindings.Examine([current, old, old with { Node = "c2" }]));

        Assert.Equal((Finding.Note, "c1/web (praetor 0.9.0), c2/web (praetor 0.9.0)"), (note.Severity, note.Detail));
        Assert.Empty(ProxyVersionFindings.Examine([current]));
    }
}
