using Praetor.Platform.Storage;
using Xunit;

namespace Praetor.Platform.Tests.Storage;

public sealed class SpareDescriptorsTests
{
    private const int TooManyOpenFiles = 24;

    [Fact]
    public void A_call_that_finds_no_descriptor_is_made_again_with_one_that_was_held_back()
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
