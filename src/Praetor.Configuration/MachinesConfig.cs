namespace Praetor.Configuration;

/// <summary>What <c>init</c> and <c>join TOKEN</c> configure beyond Consul's keys.</summary>
public sealed partial record MachinesConfig;
