using System.Runtime.CompilerServices;
using KeyValueStore;
using KeyValueStore.Protocol;

// `mommie run --application KeyValueStore.dll` looks for the textbook program and its application in this assembly.
[assembly: TypeForwardedTo(typeof(PbftProgram))]
[assembly: TypeForwardedTo(typeof(PbftStandIn))]
[assembly: TypeForwardedTo(typeof(IPbftExterns))]
[assembly: TypeForwardedTo(typeof(IPbftFormats))]
[assembly: TypeForwardedTo(typeof(Store))]
