using Praetor.Foundation.Storage;
using Praetor.TestKit.Storage;
using Xunit;

namespace Praetor.Foundation.Tests.Storage;

public sealed class ReplacedFileTests
{
    [Fact]
    public async Task A_failure_after_the_rename_says_that_the_file_is_replaced()
    {
        var disk = new SimDisk(new Random(1)) { FailsDirectorySyncs = true };
        var failure = await Assert.ThrowsAsync<StorageException>(async () =>
            await ReplacedFile.WriteAsync(disk, "tokens", new byte[1])
        );
        Assert.Contains("tokens is already replaced", failure.Message, StringComparison.Ordinal);
    }
}
