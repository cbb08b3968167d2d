using Praetor.Platform.Storage;
using Xunit;

namespace Praetor.Platform.Tests.Storage;

public sealed class SpareDescriptorsTests
{
    private const int TooManyOpenFiles = 24;

    [Fact]
    public void Call_that_runs_out_of_descriptors_is_retried_with_a_spare_descriptor()
    {
        var calls = 0;
        Assert.Equal(
            "opened",
            new SpareDescriptors().Do(() =>
                ++calls < 4 ? throw new IOException("Too many open files", TooManyOpenFiles) : "opened"
            )
        );
        Assert.Equal(4, calls);
    }

    [Fact]
    public void Call_fails_when_no_spare_descriptor_is_left()
    {
        var spares = new SpareDescriptors();
        var calls = 0;
        string Fail()
        {
            calls++;
            throw new IOException("Too many open files", TooManyOpenFiles);
        }

        Assert.Throws<IOException>(() => spares.Do(Fail));
        Assert.Equal(11, calls);
        Assert.Throws<FileNotFoundException>(() => spares.Do<string>(() => throw new FileNotFoundException()));
    }
}
