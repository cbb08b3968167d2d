using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Tests.Captures;
using Xunit;

namespace Praetor.Model.Tests.Acl;

public sealed class AclHashesTests
{
    [Fact]
    public void Hashes_are_those_in_the_log_of_Consul()
    {
        Assert.All(
            Entries<AclTokenSetEntry>("ACLTokenSet").SelectMany(it => it.Tokens ?? []),
            it => Assert.Equal(it.Hash, (it with { Hash = null }).Hashed().Hash)
        );
        Assert.All(
            Entries<AclPolicySetEntry>("ACLPolicySet").SelectMany(it => it.Policies ?? []),
            it => Assert.Equal(it.Hash, (it with { Hash = null }).Hashed().Hash)
        );
        Assert.All(
            Entries<AclRoleSetEntry>("ACLRoleSet").SelectMany(it => it.Roles ?? []),
            it => Assert.Equal(it.Hash, (it with { Hash = null }).Hashed().Hash)
        );
    }

    /// <summary>The digests are those of Python's hashlib.</summary>
    [Theory]
    [InlineData(0, "0e5751c026e543b2e8ab2eb06099daa1d1e5df47778f7787faab45cdf12fe3a8")]
    [InlineData(127, "32afe327aece2cc8275e868be2ea929410f47bcfbac87d8197d92c972a290d3d")]
    [InlineData(128, "164ffb7089bae6f5a62fb0795e751dc9e88eac92e1a5b2fafe93a25abf2d9c3b")]
    [InlineData(129, "03b0758fa71d249c846c2304a2b9996e6ae66ffa7e5528f9e612e089a360fc8d")]
    [InlineData(256, "cb9d468022b930d52da4d9b0226ef9c997e0acc119eeb08afefb8219bc53972b")]
    public void Hash_is_right_at_the_edges_of_blocks(int length, string digest) =>
        Assert.Equal(
            Convert.FromHexString(digest),
            new AclPolicy { Rules = new string('x', length) }
                .Hashed()
                .Hash
        );

    private static T[] Entries<T>(string kind)
        where T : IWireRecord<T>
    {
        T[] entries = [.. Capture.Log.Where(it => it.Kind == kind).Select(it => WireRecords.Decode<T>(it.Bytes))];
        Assert.NotEmpty(entries);
        return entries;
    }
}
