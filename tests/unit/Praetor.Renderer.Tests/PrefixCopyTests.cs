using System.Text;
using System.Text.Json;
using Praetor.Renderer.Consul;
using Xunit;

namespace Praetor.Renderer.Tests;

public sealed class PrefixCopyTests
{
    private PrefixCopy _copy = PrefixCopy.Empty;

    [Fact]
    public void Body_lists_the_current_entries_in_the_order_of_their_bytes()
    {
        Apply("state", """{"Index":4,"Entries":[{"Key":"a"},{"Key":"b"},{"Key":"\ud83d\ude00"}]}""");
        Apply("synced", """{"Index":4}""");
        Apply("unknown", """{"Entries":[{"Key":"x"}]}""");
        Apply("change", """{"Index":7,"Entries":[{"Key":"\uff21"},{"Key":"b","Flags":1}],"DeletedKeys":["a"]}""");

        Assert.Equal(7UL, _copy.Index);
        Assert.Equal(
            """[{"Key":"b","Flags":1},{"Key":"\uff21"},{"Key":"\ud83d\ude00"}]""",
            Encoding.UTF8.GetString(_copy.ToBody())
        );
    }

    [Fact]
    public void Reset_discards_the_entries_and_the_copy_is_incomplete_until_it_is_synced()
    {
        Apply("change", """{"Index":4,"Entries":[{"Key":"old"}]}""");
        Apply("reset", "{}");
        Assert.Empty(_copy.ToBody());

        Apply("state", """{"Index":9,"Entries":[{"Key":"new"}]}""");
        Apply("heartbeat", """{"Index":9}""");
        Assert.Equal(0UL, _copy.Index);
    }

    [Fact]
    public void Key_that_was_not_UTF8_is_rejected() =>
        Assert.Throws<InvalidOperationException>(() => Apply("state", """{"Entries":[{"Key":"a\ufffd"}]}"""));

    private void Apply(string type, string json) => _copy = _copy.Apply(type, JsonElement.Parse(json));
}
