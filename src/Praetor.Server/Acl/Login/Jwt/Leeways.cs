using Praetor.Model.Acl.AuthMethodConfigs;

namespace Praetor.Server.Acl.Login.Jwt;

/// <summary>The leeways of <see cref="JwtConfig"/> in seconds, with Consul's defaults.</summary>
internal sealed class Leeways(JwtConfig config)
{
    public static Leeways Default { get; } = new(new JwtConfig());

    public double Expiration { get; } = ToSeconds(config.ExpirationLeeway, 150);

    public double NotBefore { get; } = ToSeconds(config.NotBeforeLeeway, 150);

    public double ClockSkew { get; } = ToSeconds(config.ClockSkewLeeway, 60);

    private static double ToSeconds(long nanoseconds, double fallback) =>
        nanoseconds == 0 ? fallback : Math.Max(0, nanoseconds) / 1e9;
}
