using Praetor.State.Tables;
using Xunit;

namespace Praetor.State.Tests.Snapshots;

public sealed class ResourceTests
{
    [Fact]
    public void Resource_in_a_snapshot_of_Consul_1_22_keeps_its_bytes()
    {
        var message = Convert.FromHexString(
            "0a590a1a30314d42475a37484a4a3646393030484731394e333846314d371201651a240a0c6d756c7469636c757374657212"
                + "0276321a104578706f72746564536572766963657322120a0764656661756c74120764656661756c741a023539221a30314d"
                + "42475a37484a4a3646393030484731395143574a47474e3a560a45747970652e676f6f676c65617069732e636f6d2f686173"
                + "6869636f72702e636f6e73756c2e6d756c7469636c75737465722e76322e4578706f727465645365727669636573120d0a02"
                + "646212070a056f74686572"
        );

        var resource = Resource.Parse(message);

        Assert.Equal(("01MBGZ7HJJ6F900HG19N38F1M7", "59"), (resource.Uid, resource.Version));
        Assert.Equal(message, resource.Encoded);
    }
}
