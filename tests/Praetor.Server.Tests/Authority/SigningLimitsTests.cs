using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Model.Mesh;
using Praetor.Server.Authority;
using Xunit;

namespace Praetor.Server.Tests.Authority;

public sealed class SigningLimitsTests
{
    private readonly SigningLimits _limits = new(TimeProvider.System);
    private readonly TaskCompletionSource<bool> _signed = new();

    /// <summary>Bug: one service that repeated its request took all places, and 16 of 17 other services got no leaf.</summary>
    [Fact]
    public async Task Token_with_many_requests_under_way_is_refused_and_another_is_served()
    {
        var first = Enumerable.Range(0, 8).Select(_ => SignAsync("web")).ToList();

        var (ninth, other) = (SignAsync("web"), SignAsync("db"));
        _signed.SetResult(true);

        await Assert.ThrowsAsync<AuthorityException>(() => ninth);
        await Task.WhenAll([other, .. first]);
        Assert.True(await SignAsync("web"));
    }

    private async Task<bool> SignAsync(string accessor) =>
        await _limits.RunAsync(
            new Authorizer(new RuleSet([], allowsByDefault: false), accessor),
            new CAProviderConfig { CSRMaxConcurrent = 16 },
            () => new ValueTask<bool>(_signed.Task),
            TestContext.Current.CancellationToken
        );
}
