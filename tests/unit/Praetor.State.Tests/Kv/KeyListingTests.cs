using Praetor.Foundation.Bytes;
using Xunit;

namespace Praetor.State.Tests.Kv;

/// <summary>A listing with a separator skips the keys of a directory, and takes its index from remembered totals.</summary>
public sealed class KeyListingTests
{
    private static readonly byte[] Alphabet = [(byte)'a', (byte)'h', (byte)'/', 0xff];

    private readonly StateStoreTesting _state = new();

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Listing_equals_a_filter_of_all_keys(int seed)
    {
        var random = new Random(seed);
        for (var step = 0; step < 4000; step++)
        {
            var key = Generate(random, 1, 8);
            if (random.Next(5) == 0)
            {
                _state.Apply(it => it.KvDelete(key));
            }
            else
            {
                _state.Apply(it => _ = it.KvSet(new() { Key = key }));
            }

            if (step % 10 == 0)
            {
                Compare(Generate(random, 0, 2), Generate(random, 0, 2), Generate(random, 1, 4));
            }
        }
    }

    [Fact]
    public void Listing_tests_only_the_first_key_of_a_directory_that_is_all_visible()
    {
        foreach (var n in Enumerable.Range(0, 1000))
        {
            _state.Set($"app/{n % 5}/{n}");
        }

        var tested = 0;
        var (index, keys) = _state.Now.KvListKeys(null, "app/", "/", _ => ++tested > 0, static _ => true);

        Assert.Equal((1000UL, 5, 5), (index, keys.Count, tested));
    }

    [Fact]
    public void Index_covers_a_key_that_is_nested_deeper_than_the_recursion_goes()
    {
        foreach (var length in Enumerable.Range(1, 300))
        {
            _state.Set(new string('a', length));
        }

        Assert.Equal(300UL, _state.Now.KvListKeys(null, "a", "a").Index);
    }

    private static ByteString Generate(Random random, int lengthMin, int lengthMax) =>
        ByteString.Copy(random.GetItems(Alphabet, random.Next(lengthMin, lengthMax + 1)));

    private void Compare(ByteString prefix, ByteString separator, ByteString hidden)
    {
        var all = _state.Now.KvList(null, prefix);
        var expected = all.Value.Select(static it => it.Key).Where(IsVisible).Select(Cut).Distinct();
        var hasHidden = false;

        var (index, keys) = _state.Now.KvListKeys(
            null,
            prefix,
            separator,
            key => IsVisible(key) || !(hasHidden = true),
            directory => IsVisible(directory) && !hidden.Span.StartsWith(directory.Span)
        );

        Assert.Equal(expected, keys);
        Assert.Equal((all.Index, !all.Value.All(it => IsVisible(it.Key))), (index, hasHidden));

        bool IsVisible(ByteString key) => !key.Span.StartsWith(hidden.Span);

        ByteString Cut(ByteString key) =>
            !separator.IsEmpty && key.Span[prefix.Length..].IndexOf(separator.Span) is >= 0 and var at
                ? ByteString.Copy(key.Span[..(prefix.Length + at + separator.Length)])
                : key;
    }
}
