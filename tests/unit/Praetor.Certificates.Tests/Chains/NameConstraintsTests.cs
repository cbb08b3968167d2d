using System.Text;
using Praetor.Certificates.Chains;
using Xunit;

namespace Praetor.Certificates.Tests.Chains;

public sealed class NameConstraintsTests
{
    [Theory]
    [InlineData("*.example.com", false)]
    [InlineData("*.EXAMPLE.com", false)]
    [InlineData("db.example.com", false)]
    [InlineData("web.example.com", true)]
    [InlineData("*.web.example.com", true)]
    [InlineData("*.com", true)]
    public void Wildcard_may_not_cover_an_excluded_name(string name, bool isAllowed)
    {
        // The DER form of one excluded subtree with a DNS name: RFC 5280, section 4.2.1.10.
        var constraints = NameConstraints.Decode([0x30, 20, 0xa1, 18, 0x30, 16, 0x82, 14, .. "db.example.com"u8]);

        Assert.Equal(isAllowed, constraints.Validate([new(NameKind.Dns, Encoding.ASCII.GetBytes(name))]) is null);
    }
}
