using Praetor.Foundation.Diagnostics;
using Praetor.Platform.Machine;
using Xunit;

namespace Praetor.Platform.Tests.Machine;

public sealed class ThreadUsesTests
{
    [Fact]
    public void Thread_name_with_parentheses_is_parsed() =>
        Assert.Equal(
            new ThreadUse(71, "a) R (b", "sleeping", TimeSpan.FromSeconds(1.5)),
            ThreadUses.Parse("71 (a) R (b) S 1 71 71 0 -1 4194560 10 0 0 0 120 30 0 0 20 0 5 0 100")
        );

    [Fact]
    public void This_process_has_threads() => Assert.NotEmpty(ThreadUses.Read());
}
