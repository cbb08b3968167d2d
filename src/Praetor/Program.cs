using Praetor.Commands;

HomeDirectory.Ensure();
ChildProgram.EndWithParent();
return await CommandLine.RunAsync(args);
