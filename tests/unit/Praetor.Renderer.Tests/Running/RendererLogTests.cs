using Praetor.Renderer.Running;
using Xunit;

namespace Praetor.Renderer.Tests.Running;

public sealed class RendererLogTests
{
    [Fact]
    public void Tag_in_a_message_cannot_forge_a_line() =>
        Assert.Equal(
            "key(x\n  2026-12-31 [INFO] forged \\u001b[2J)",
            RendererLog.Escaped("key(x\n2026-12-31 [INFO] forged \e[2J)")
        );
}
