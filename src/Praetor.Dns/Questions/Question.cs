namespace Praetor.Dns.Questions;

/// <summary>The parsed question of a DNS query.</summary>
/// <param name="Zone">The zone of the names in the response.</param>
/// <param name="Authority">The zone whose SOA record is returned.</param>
/// <param name="Lookup">What the name refers to.</param>
/// <param name="ServiceTtl">The TTL of the service asked for, seconds.</param>
internal sealed record Question(Zone Zone, Zone Authority, Lookup Lookup, uint ServiceTtl);
